# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Builds the grader, and shows the build's progress. Part of bootstrap.sh.
#
# Interface:
#   patina_build TARGET   configures build/grader if necessary, builds TARGET, and sets patina_grader to the
#                         program's path. Exits with 75 if the disk is full, and with 70 on any other failure

# patina_cgroup_limit CONTROLLER FILE prints the smallest limit that FILE sets in our cgroup or its ancestors, in bytes
# of memory or in processors. engine/os/cgroup.cpp does the same in C++. CONTROLLER is a cgroup v1 controller, or "" for
# cgroup v2. Tests set PATINA_SYSTEM_ROOT to a folder that replaces /.
patina_cgroup_limit() {
  cgroup=$(sed -n -E "s/^[0-9]+:${1:+([^:]*,)?$1(,[^:]*)?}://p" "${PATINA_SYSTEM_ROOT-}/proc/self/cgroup" 2>/dev/null)
  cgroup=/$cgroup/
  while [ -n "$cgroup" ]; do
    cgroup=${cgroup%/*}
    file=${PATINA_SYSTEM_ROOT-}/sys/fs/cgroup/$1$cgroup/$2
    [ -r "$file" ] || continue
    read -r limit period <"$file" || :
    [ "$2" != cpu.cfs_quota_us ] || period=$(cat "${file%/*}/cpu.cfs_period_us" 2>/dev/null)
    case $limit in '' | *[!0-9]*) continue ;; esac  # "max" and -1 mean that there is no limit
    echo $(((limit - 1) / ${period:-1} + 1))
  done | sort -n | sed -n 1p
}

# Prints the number of parallel jobs. Each compiler is allowed 1.5 GB, so that a machine with little memory builds
# slowly instead of running out of memory.
patina_jobs() {
  jobs=$(nproc 2>/dev/null || echo 2)
  kilobytes=$(sed -n 's/^MemAvailable: *\([0-9]*\).*/\1/p' "${PATINA_SYSTEM_ROOT-}/proc/meminfo" 2>/dev/null)
  room=$((${kilobytes:-4000000} / 1500000))
  for bytes in $(patina_cgroup_limit "" memory.max) $(patina_cgroup_limit memory memory.limit_in_bytes); do
    [ "$room" -le $((bytes / 1500000000)) ] || room=$((bytes / 1500000000))
  done
  for processors in $(patina_cgroup_limit "" cpu.max) $(patina_cgroup_limit cpu cpu.cfs_quota_us); do
    [ "$jobs" -le "$processors" ] || jobs=$processors
  done
  [ "$room" -ge 1 ] || room=1
  [ "$jobs" -le "$room" ] || jobs=$room
  echo "$jobs"
}

patina_forget_unusable_builds() {
  patina_is_same_system || rm -rf "$PATINA_ROOT"/build/*/
  patina_release >"$PATINA_ROOT/build/.release"
  for cache in "$PATINA_ROOT"/build/*/CMakeCache.txt; do
    [ ! -f "$cache" ] || patina_is_usable "$cache" || rm -rf "${cache%/*}"
  done
  for cache in "$PATINA_ROOT"/build/*/build/*/CMakeCache.txt; do  # the grader's copies of the course, such as judge/
    ! patina_is_outdated "$cache" || rm -rf "${cache%/*}"
  done
}

patina_configure() {
  [ ! -f "$patina_build_folder/build.ninja" ] && [ ! -f "$patina_build_folder/Makefile" ] || return 0
  generator=
  [ -f "$patina_build_folder/CMakeCache.txt" ] || ! command -v ninja >/dev/null || generator="-G Ninja"
  # shellcheck disable=SC2086  # $generator must be split into two arguments
  (cd "$PATINA_ROOT" && cmake --preset grader $generator)
}

patina_build() {
  log=$PATINA_ROOT/build/grader.log
  patina_forget_unusable_builds
  began=$(date +%s)
  first_time='' wait=
  if [ ! -e "$patina_build_folder/grader" ] && [ ! -e "$patina_build_folder/everyday" ] &&
      [ ! -e "$patina_build_folder/$1" ]; then
    case $1 in demo) wait="half a minute" ;; everyday) wait="a minute or so" ;; *) wait="some minutes" ;; esac
    wait=$(patina_translated "$wait")
    [ -t 2 ] || first_time=yes
    [ -t 2 ] || patina_say "Building the grader: ${wait} on two cores this first time, and seconds from then on."
  fi
  mkdir -p "$patina_build_folder"
  : >"$log"
  patina_note_inputs "$1"
  {
    patina_beat &
    patina_configure 2>&1 && NINJA_STATUS='[%f/%t] ' LC_ALL=C.UTF-8 \
        cmake --build "$patina_build_folder" --target "$1" -j "$(patina_jobs)" 2>&1
    echo "patina-exit:$?"
  } </dev/null | (
    code=1 full='' shown=$(patina_translated "Building the grader")
    while IFS= read -r line; do
      case $line in
        patina-exit:*) code=${line#patina-exit:}; break ;;
        patina-beat) patina_progress "$shown${wait:+: $wait}"; continue ;;
        *'No space left on device'* | *'Disk quota exceeded'* | *'[Bus error]'*) full=${full:-$line} ;;
        # Ninja prints [0/N] while it checks for new source files. That N is not the size of the build, so hide it.
        \[0/*) shown=$(patina_translated "Building the grader") ;;
        \[*[0-9]*\]*) shown="$(patina_translated "Building the grader") ${line%%]*}]" ;;
        '-- '*) shown=$(patina_translated "Configuring the grader") ;;
      esac
      printf '%s\n' "$line" 2>/dev/null >>"$log" || :  # this write also fails if the disk is full
    done
    patina_progress_end
    [ "$code" = 0 ] || [ -z "$full" ] || { patina_say "$full"; exit 75; }
    exit "$code"
  ) || {
    [ $? != 75 ] || patina_fail_full
    grep -v -e '^\[ *[0-9]*[/%]' -e '^-- ' "$log" >&2
    patina_fail 70 "" "The grader could not be built: see above, or build/grader.log." \
      "This is a fault of the course or of this machine, not of your code in labs/."
  }
  patina_note_built
  patina_grader=$patina_build_folder/$1
  [ -z "$first_time" ] || patina_say "Built in $(($(date +%s) - began)) s."
}
