# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Completion of ./grade in fish: source this file. It uses the course that the typed ./grade belongs
# to.
function __patina_grade
    set -l words (commandline -opc)
    set -l typed (commandline -ct)
    set -l grade (command -s -- (string replace -r '^~' $HOME -- $words[1]))
    set -l script (dirname -- (readlink -f -- "$grade"))/grader/editors/complete.sh
    set -e words[1]
    set -l offers
    test -f "$script"; and set offers (sh $script $words "$typed")
    if set -q offers[1]
        printf '%s\n' $offers
    else
        __fish_complete_path "$typed"
    end
end
complete -c grade -f -a '(__patina_grade)'
