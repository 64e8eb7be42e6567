# shellcheck shell=bash
# Combines a launcher's JVM options with the user's. The launchers of the archive, the image and the checkout source this file.

# In the order in which they reach the JVM, where the last value of an option wins.
readonly JVM_VARIABLES='JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS JAVA_OPTS _JAVA_OPTIONS'
readonly OTHER_COLLECTOR='-XX:\+(Use(G1|Z|Parallel|Shenandoah|Epsilon)GC|AggressiveHeap)'

# edit_user_options SED_ARGUMENT...
edit_user_options() {
  local name
  for name in $JVM_VARIABLES; do
    [[ -z ${!name:-} ]] || export "$name=$(printf '%s\n' "${!name}" | sed -E "$@")"
  done
}

# Adds the user's options to the caller's array "options", and keeps the JVM's own messages off standard output.
add_user_options() {
  local name word user='' rival others=() end="([[:space:]\"']|$)" selection="(-Xlog:[^:[:space:]\"']+)"
  # Flight Recorder announces itself on standard output, unless its warnings are off.
  local defaults=(-XX:+DisplayVMOutputToStderr -Xlog:all=off '-Xlog:all=warning,jfr+startup=error:stderr')
  edit_user_options -e "s/-verbose:(class|module)/-Xlog:\1+load/g; s/(-verbose:gc|-XX:\+PrintGC)$end/-Xlog:gc\2/g" \
    -e "s/-XX:\+PrintGCDetails/-Xlog:gc*/g; s/$selection(:stdout|:)?$end/\1:stderr\3/g; s/$selection:(stdout)?:/\1:stderr:/g" \
    -e 's/(-Xlog:(async|disable|help)):stderr/\1/g'
  set -f
  for name in $JVM_VARIABLES; do
    for word in ${!name:-}; do
      user+=" $word"
      [[ ! $word =~ ^(@|-XX:VMOptionsFile=)(.+) || ! -f ${BASH_REMATCH[2]} ]] || user+=" $(<"${BASH_REMATCH[2]}")"
    done
  done

  for word in "${options[@]}"; do
    # The JVM would refuse the launcher's option beside such an option of the user, or would ignore the user's.
    case $word in
      -XX:+Use*GC) rival="$OTHER_COLLECTOR|UseSerialGC" ;;
      -XX:NewSize=*) rival=$OTHER_COLLECTOR ;;
      -Xmx*) rival='-Xm[sn]|HeapSize=|NewSize=|RAM(Percentage)?=' ;;
      -XX:AOTCache=*) rival='-Xshare|-XX:(SharedArchive|SharedClassList|DumpLoaded|ArchiveClasses|AOT(Cache|Configuration|Mode=record))' ;;
      *) rival= ;;
    esac
    if [[ $rival && $user =~ $rival ]]; then
      continue
    elif [[ $word == -X* && $word != */* ]]; then
      defaults+=("$word")
    else
      others+=("$word")
    fi
  done

  # The defaults must precede all of the user's options. Those stay off the command line, where every user could read a password.
  # shellcheck disable=SC2206 # JAVA_OPTS is a list of words
  options=("${others[@]}" ${JAVA_OPTS:-})
  if [[ ${JAVA_TOOL_OPTIONS:-} ]]; then
    JAVA_TOOL_OPTIONS="${defaults[*]} $JAVA_TOOL_OPTIONS"
  elif [[ ${JDK_JAVA_OPTIONS:-} ]]; then
    JDK_JAVA_OPTIONS="${defaults[*]} $JDK_JAVA_OPTIONS"
  else
    options=("${defaults[@]}" "${options[@]}")
  fi
}
