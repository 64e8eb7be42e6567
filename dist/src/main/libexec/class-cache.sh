# shellcheck shell=bash
# Starts the everyday commands from a class data sharing (CDS) archive, because loading classes takes most of their time.
# The launchers of the archive and of the checkout source this file.
#
# A command lists the classes that it loads. If many of them are new, a background process writes a new archive after the command
# has ended. No command waits for that, and after any failure the commands run without an archive. The files hold no user data.

readonly MIN_NEW_CLASSES=150
readonly KEPT_CACHES=3
readonly RETRY_MINUTES=10

# use_class_cache COMMAND DIRECTORY JAVA CLASSPATH JAR...
# Adds JVM options to the caller's array "options". The caller must then start Java with exec.
use_class_cache() {
  local command=$1 java=$3 classpath=$4 key directory
  [[ $command =~ ^(send|find|cancel|reschedule|backlog|dead-letters)$ ]] || return 0
  # This selects zstd's JNI binding. Its other binding generates classes at every start, which no archive can hold.
  options+=(-Djdk.util.jar.enableMultiRelease=false)
  # Agents, other collectors and the user's own archives can conflict with this one.
  [[ ! " ${JAVA_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${_JAVA_OPTIONS:-}" =~ [[:space:]][\"\']?(@|-[^DX]|-X[^m]) ]] || return 0
  key=$(describe_files "$java" "${@:5}" | cksum) || return 0
  directory=$2/${key%% *}
  [[ $directory != *[:%]* ]] || return 0 # the JVM interprets these characters in a file name
  [[ -d $directory ]] || { mkdir -p "$2" && mkdir -m 700 "$directory"; } || return 0
  [[ -O $directory ]] || return 0 # an archive is code

  local dump_options=("${options[@]}" -cp "$classpath")
  options+=('-Xlog:cds*=off,aot*=off:stderr')
  if has_class_archive "$directory"; then
    options+=(-XX:SharedArchiveFile="$directory/classes.jsa")
    # Listing the classes costs a command about 0.1 s, so it pauses after a run that has found too few new ones.
    [[ -z $(find "$directory/$command.complete" -mmin -$RETRY_MINUTES) ]] || return 0
  fi
  if [[ -w $directory ]]; then
    (
      set -m # Ctrl-C in the caller's script must not stop the update.
      update_class_cache "$command" "$directory" "$java" "${dump_options[@]}" &
    ) </dev/null >/dev/null
    options+=(-XX:DumpLoadedClassList="$directory/$$.loaded")
  fi
} 2>/dev/null

# The JVM compares only sizes and modification times, which two reproducible builds can share. The second form is for macOS.
describe_files() {
  stat -L -c '%n %i %s %z' "$@" || stat -L -f '%N %i %z %Fc' "$@"
}

# Even with -XX:+VerifySharedSpaces, some damage keeps the JVM from starting.
has_class_archive() {
  [[ -s $1/classes.sum && $(cksum <"$1/classes.jsa") == "$(cat "$1/classes.sum")" ]]
}

# update_class_cache COMMAND DIRECTORY JAVA OPTION...
update_class_cache() {
  local directory=$2 loaded=$2/$$.loaded descriptor
  set +e
  # The launcher's caller may wait until a pipe or a lock that this process has inherited is closed.
  for descriptor in /dev/fd/*; do
    ((${descriptor##*/} <= 2)) || eval "exec ${descriptor##*/}>&-"
  done
  while kill -0 $$; do sleep 0.5; done
  # A command that has called no server, such as one with --help, is not worth an archive.
  if grep -qE '^org/apache/(kafka/clients/NetworkClient|hc/)' "$loaded"; then
    if needs_class_archive "$directory" "$loaded"; then
      ln -f "$loaded" "$directory/$$.new"
      write_class_archives "${@:2}"
    else
      touch "$directory/$1.complete"
    fi
  fi
  rm -f "$loaded"
}

# needs_class_archive DIRECTORY LIST...
needs_class_archive() {
  ! has_class_archive "$1" ||
    awk -v min=$MIN_NEW_CLASSES '!seen[$1]++ && NR > FNR { count++ } END { exit count < min }' "$1/classes.list" "${@:2}"
}

# The directory "writing" is the lock. It remains after a failure, and so delays the next attempt.
write_class_archives() {
  local directory=$1 work=$1/writing lists
  find "$directory"/{writing,*.new,*.loaded} -prune -mmin +$RETRY_MINUTES -exec rm -rf {} +
  if ! mkdir "$work"; then
    [[ ! -f $work/failed ]] || rm -f "$directory/$$.new"
    return
  fi
  remove_old_class_caches "${directory%/*}"
  while lists=("$directory"/*.new) && [[ -f ${lists[0]} ]]; do
    if needs_class_archive "$directory" "${lists[@]}"; then
      cat "$directory/classes.list" "${lists[@]}" | awk '!/ source: / { sub(/ id: .*/, ""); if (!seen[$0]++) print }' >"$work/classes.list"
      if ! nice -n 19 "${@:2}" -Xshare:dump -XX:+AOTClassLinking -XX:+SuppressFatalErrorMessage -XX:-CreateCoredumpOnCrash \
        -XX:SharedClassListFile="$work/classes.list" -XX:SharedArchiveFile="$work/classes.jsa" >"$work/log" 2>&1; then
        rm -f "$work"/classes.* "$directory/classes.list" "${lists[@]}" # a list may be damaged
        mv "$work/log" "$work/failed"
        return
      fi
      cksum <"$work/classes.jsa" >"$work/classes.sum"
      mv -f "$work"/classes.* "$directory"
    fi
    rm "${lists[@]}" || return
  done
  rm -rf "$work"
}

remove_old_class_caches() {
  local name
  # shellcheck disable=SC2012 # the names are numbers
  ls -t "$1" | tail -n +$((KEPT_CACHES + 1)) | while read -r name; do
    [[ $name == *[^0-9]* ]] || rm -rf "${1:?}/$name"
  done
}
