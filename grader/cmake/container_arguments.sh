# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Works out which files, ports and permissions a ./grade command needs in its container. Part of container.sh.
#
# Interface:
#   take_word               call this for each argument, with the argument in $word. It records what the argument needs,
#                           and rewrites $word for use in the container
#   add_options_of_command  call this after the last argument. It adds the container options for the command, and sets
#                           reads_input if the command may read a standard input that is not a terminal

: "${root:?}" "${engine:?}"
verb='' operands=0 flag='' port='' listen=0.0.0.0 is_live='' is_stepping='' is_export='' have_options_ended=''
is_help='' reads_input='' is_unsandboxed=''

# Converts a path in the course to the matching path in the container. The laptop's build/ is at /laptop/build there,
# because a volume is mounted over /course/build.
inside() {
  case $1/ in
    "$root"/build/*) printf '%s\n' "/laptop${1#"$root"}" ;;
    *) printf '%s\n' "/course${1#"$root"}" ;;
  esac
}

here=$(pwd -P)
case $here/ in "$root"/*) workdir=$(inside "$here") ;; *) workdir=/course ;; esac

# Sanitizers and gdb turn address randomization off. The default seccomp profiles of Docker and Podman forbid that.
allow_debugging() { add_options --security-opt=seccomp=unconfined; }

# The grader's sandbox, bubblewrap, creates namespaces and mounts a new /proc. A container masks parts of /proc by
# default, and the kernel then refuses that mount. So the masking is turned off.
allow_sandbox() {
  allow_debugging
  case $engine in
    podman) add_options --security-opt=unmask=ALL ;;
    *) add_options --security-opt=systempaths=unconfined --security-opt=apparmor=unconfined ;;
  esac
}

# Sets `path` to the absolute form of $1, and `folder` to the deepest folder of that path that exists.
resolve() {
  folder=$1 rest=
  ! has cygpath || folder=$(cygpath -u -- "$1")
  while [ ! -d "$folder" ]; do
    rest=/$(basename -- "$folder")$rest
    folder=$(dirname -- "$folder")
  done
  folder=$(cd -P -- "$folder" && pwd -P)
  path=${folder%/}$rest
}

# Makes the path in $value available in the container. A path outside the course is mounted at the same path as on the
# laptop, so that the paths in the grader's messages are correct.
share() {  # $1 is "alone", or "with-folder" if the command also writes next to $value
  [ -n "$value" ] || return 0
  case $value in - | /dev/*) return 0 ;; esac
  resolve "$value"
  case $path/ in "$root"/*)
    [ "$(inside "$path")" = "$workdir/$value" ] || value=$(inside "$path")
    return 0 ;;
  esac
  if [ -e "$path" ]; then
    [ "$1" = alone ] && folder=$path || folder=$(dirname -- "$path")
  fi
  case $folder in '' | / | *:*) fail 2 "The container cannot reach $value. Use a path in your home folder." ;; esac
  add_options "--volume=$(native_path "$folder"):$folder"
  value=$path
}

# The grader reads 01, 1a and 1a.08 as a lab, a task and a test, even if a file has that name. So such an argument is
# never treated as a path.
share_if_file() {
  case $value in 0[1-5] | [1-5][a-z] | [1-5][a-z].[0-9][0-9] | [1-5][a-z].h[0-9][0-9]) return 0 ;; esac
  [ ! -e "$value" ] || share alone
}

take_operand() {
  case $verb:$operands in
    :*) verb=$value; return 0 ;;
    class:* | handout:*) share with-folder ;;
    demo:* | replay:* | take-home:* | update:*) [ ! -e "$value" ] || share alone ;;
    play:0) ;;  # the lab's id; the program's name and arguments follow it
    play:1) case $value in live | step) is_live=yes ;; esac ;;
    play:* | reset:* | show:*) share_if_file ;;
  esac
  operands=$((operands + 1))
  [ "$verb" != replay ] || ! head -n 1 -- "$typed" 2>/dev/null | grep -q '"test": *"03-live"' || is_live=capsule
}

# Prints "path" or "text" if a value follows the option $1. A test compares these lists with the grader's help.
kind_of_value() {
  case $1 in
    -o | --out | --export | --keep | --open | --program | --replay | --roster | --submission | --trial | --worksheet)
      echo path ;;
    -j | --address | --again | --assignment | --base | --color | --column | --course | --drop | --due | --encoding | \
    --for | --format | --given | --jobs | --lab | --lang | --listen | --minutes | --mode | --name | --only | --pairs | \
    --port | --sample | --sanitize | --seed | --seeds | --sheet | --tasks | --through | --tick | --time-limit | \
    --timeout | --tree | --withhold | --workshop) echo text ;;
  esac
}

take_value() {  # handles $value, which is the value of the option $flag
  [ "$flag" != --export ] || is_export=yes
  case $flag in
    -o | --out | --export) if [ -d "$value" ]; then share alone; else share with-folder; fi ;;
    --mode) case $value in judge) allow_sandbox ;; container) is_unsandboxed=yes ;; esac ;;
    --sanitize) [ "$value" = none ] || allow_debugging ;;
    --port) port=$value ;;
    --listen) [ "$verb" != room ] || listen=$value value=0.0.0.0 ;;
    *) case $verb:$(kind_of_value "$flag") in
         *:path) share alone ;;
         play:) share_if_file ;;  # an option of a lab's program
       esac ;;
  esac
}

take_word() {
  value=$word typed=$word prefix=
  if [ -z "$flag$have_options_ended" ]; then
    case $word in
      # After `play ... --`, keep parsing options, because the lab's program has its own, which may name files.
      --) [ "$verb" = play ] || have_options_ended=yes; return 0 ;;
      --*=*) flag=${word%%=*} prefix=${word%%=*}= value=${word#*=} ;;
      -o?* | -vo?*) flag=-o prefix=${word%%o*}o value=${word#*o} ;;
      -vo) flag=-o; return 0 ;;
      -h | --help) is_help=yes; return 0 ;;
      --step) is_stepping=yes; return 0 ;;
      -?*) [ -z "$(kind_of_value "$word")" ] || flag=$word; return 0 ;;
    esac
  fi
  case $value in - | /dev/stdin | /dev/fd/0) reads_input=yes ;; esac
  if [ -n "$flag" ]; then take_value; else take_operand; fi
  word=$prefix$value flag=
}

# Prints the laptop's IPv4 addresses. On Windows, it prints the addresses that have a default route. It reads them from
# the routing table, because that table's columns do not depend on the language of Windows.
laptop_addresses() {
  if has cygpath; then
    route print -4 | awk '$1 == "0.0.0.0" && $2 == "0.0.0.0" && NF >= 5 { printf "%s ", $(NF - 1) }'
  else
    ifconfig | awk '$1 == "inet" && $2 !~ /^127\./ && $3 != "-->" { printf "%s ", $2 }'
  fi 2>/dev/null
}

choose_port() {  # $1 is the default port
  port=${port:-$1}
  case $port in 0* | *[!0-9]*) fail 2 "In a container, --port needs a fixed number, such as $1." ;; esac
}

publish_room() {
  choose_port 7400
  [ "$listen" = 0.0.0.0 ] && addresses=$(laptop_addresses) || addresses=$listen
  [ -n "$addresses" ] || say "This laptop's address was not found. Name it: ./grade room --listen ADDRESS"
  add_options "--publish=$listen:$port:$port" "--publish=127.0.0.1:$((port + 1)):$((port + 1))" \
              "--env=PATINA_ROOM_PUBLISHED_AT=${addresses:-127.0.0.1}"
}

# The nodes listen on the container's loopback interface, which a published port does not reach. So the demo relays the
# 19 ports after PATINA_DEMO_PORTS to its nodes. Each further demo on this laptop takes the next 20 ports.
publish_demo() {
  first=${PATINA_DEMO_PORTS:-7500}
  case $first in 0* | *[!0-9]* | ??????*) fail 2 "PATINA_DEMO_PORTS needs a port's number, such as 7500." ;; esac
  while [ -n "$("$engine" ps --quiet "--filter=label=patina.demo=$first" </dev/null)" ]; do first=$((first + 20)); done
  ports=$((first + 1))-$((first + 19))
  add_options "--label=patina.demo=$first" "--publish=127.0.0.1:$ports:$ports" "--env=PATINA_DEMO_PORTS=$first"
}

git_config() { (cd "$root" && git config "$@" 2>/dev/null) || :; }

# The container does not see the user's settings of git, so the name and the address go in as git's variables.
pass_git_identity() {
  name=$(git_config user.name) email=$(git_config user.email)
  for setting in "GIT_AUTHOR_NAME=${GIT_AUTHOR_NAME:-$name}" "GIT_COMMITTER_NAME=${GIT_COMMITTER_NAME:-$name}" \
                 "GIT_AUTHOR_EMAIL=${GIT_AUTHOR_EMAIL:-$email}" "GIT_COMMITTER_EMAIL=${GIT_COMMITTER_EMAIL:-$email}"; do
    [ -z "${setting#*=}" ] || add_options "--env=$setting"
  done
}

share_local_remotes() {
  for remote in $(git_config --get-regexp '^remote\..*\.url$'); do
    remote=${remote#* }
    remote=${remote#file://}
    case $remote in *:*) ;; /?*) [ ! -e "$remote" ] || add_options "--volume=$(native_path "$remote"):$remote:ro" ;; esac
  done
}

# Tests run in folders that are named after process ids, and two containers may use the same process ids. To keep their
# folders apart, each container gets its own tmpfs for these folders.
add_scratch_folder() {
  mkdir -p "$root/.grader/run"
  # runc gives the tmpfs the mode of its mount point (opencontainers/runc#3911). Docker's user is not root, and needs it.
  [ "$engine" = podman ] || chmod 1777 "$root/.grader/run"
  add_options --tmpfs=/course/.grader/run:rw,exec,mode=1777
}

# All folders of the laptop share one ccache. Judge mode's sandbox hides it from a submission. `--mode container` has no
# sandbox, and so it does not get the shared cache at all.
add_cache() {
  add_options --env=CCACHE_MAXSIZE=1G --env=LC_ALL=C.UTF-8  # the locale is part of ccache's keys
  if [ -n "$is_unsandboxed" ]; then
    add_options --env=CCACHE_DIR=/course/build/ccache
  else
    add_options --volume=patina-cache:/cache --env=CCACHE_DIR=/cache
  fi
}

add_options_of_command() {
  add_options "--workdir=$workdir"
  add_cache
  [ "$verb" = clean ] || add_scratch_folder
  [ -z "$is_help" ] || [ "$verb" = play ] || return 0  # the option may belong to a lab's program
  case $verb in
    class | doctor | submit) allow_sandbox ;;
    debug | prove | replay) allow_debugging ;;
    demo) publish_demo ;;
    update) pass_git_identity; [ "$operands" != 0 ] || share_local_remotes ;;
    room) [ -n "$is_export" ] || publish_room ;;
    step) [ -n "$is_export" ] || is_live=yes ;;
  esac
  # shellcheck disable=SC2034  # container_run.sh reads it
  case $verb:$operands in debug:* | demo:0 | play:*) reads_input=yes ;; esac
  [ "$is_live" != capsule ] || is_live=$is_stepping
  [ -z "$is_live" ] || { choose_port 7300; add_options "--publish=127.0.0.1:$port:$port"; }
}
