# shellcheck shell=bash
# Prerequisites that several checks share. Checks run in the repository root.

readonly SKIPPED=77
readonly LOCALSTACK_IMAGE=localstack/localstack:4.14.0

# `.ci/run` runs these for every submission. None of them may limit real time, and together they must take under 45 minutes.
# shellcheck disable=SC2034 # .ci/run uses it
readonly SUBMISSION_CHECKS=(verify lint shellcheck actionlint tutorial archive essential-drills essential-terraform)
# With CI=true, these fail instead of being skipped, because nobody reads the summary of a run that has passed.
# shellcheck disable=SC2034 # .ci/run uses it
readonly REQUIRED_IN_CI=(lint shellcheck actionlint terraform essential-terraform)
# These are parts of other checks, so `.ci/run release` leaves them out. It runs all the others.
readonly PARTS=(browser essential-drills essential-terraform)

# The lanes run side by side after "verify", because their checks assert no lateness. Only the checks of the first lane may use
# the local environment's default ports or install npm packages outside terraform/, because two such checks would collide.
readonly LANES=(
  "lint clients console"
  "essential-drills kubernetes example reproducible cost-model explore kafka"
  "essential-terraform terraform shellcheck actionlint"
)
# These run one at a time after the lanes. They assert lateness, or they fill the machine by themselves.
# The tutorial's consumer gives up after ten seconds, which is too short to join its group beside the lanes.
# A command gives Kafka ten seconds to answer, and the archive's broker can pause for longer than that beside them.
readonly SERIAL_CHECKS=(tutorial archive browser simulation localstack image arm64 slow timing drills upgrade outbox every-test)

read -ra ALL_CHECKS <<<"verify ${LANES[*]} ${SERIAL_CHECKS[*]}"
RELEASE_CHECKS=()
for name in "${ALL_CHECKS[@]}"; do
  [[ " ${PARTS[*]} " == *" $name "* ]] || RELEASE_CHECKS+=("$name")
done

# The directory of this run. It has each check's output in NAME.log, and its result in NAME.result.
if [[ ! -v CI_WORK ]]; then
  CI_WORK=$(mktemp -d)
  export CI_WORK
  trap 'rm -rf "$CI_WORK"' EXIT
fi

# skip REASON: ends the check as skipped.
skip() {
  echo "$(basename "$0"): SKIPPED: $1"
  exit "$SKIPPED"
}

# is_selected CHECK: whether this run includes the check.
is_selected() {
  [[ " ${CI_CHECKS:-} " == *" $1 "* ]]
}

# Runs a command that uses apt, which fails instead of waiting if a concurrent check uses it too.
with_apt() {
  flock --close "${TMPDIR:-/tmp}/delayline-apt.lock" "$@"
}

install_package() {
  with_apt apt-get update -qq &&
    DEBIAN_FRONTEND=noninteractive with_apt apt-get install -y -qq --no-install-recommends "$1" >/dev/null
}

# require PROGRAM: installs the Debian package of that name if needed, or skips the check.
require() {
  command -v "$1" >/dev/null || install_package "$1" || skip "$1 cannot be installed"
}

# require_packages PACKAGE...: installs the Debian packages that are missing, or skips the check.
require_packages() {
  local package
  for package in "$@"; do
    dpkg --status "$package" >/dev/null 2>&1 || install_package "$package" || skip "$package cannot be installed"
  done
}

# require_conda DIRECTORY PROGRAM PACKAGE...: installs conda-forge's packages into the directory unless it has the program,
# or skips the check.
require_conda() {
  local directory=$1 program=$2
  shift 2
  [[ -x $directory/bin/$program ]] ||
    micromamba create --quiet --yes --prefix "$directory" --override-channels --channel conda-forge "$@" ||
    skip "micromamba is missing or could not install $*"
}

# Fails instead of skipping: a run that cannot build anything must not pass.
install_build_tools() {
  command -v mvn >/dev/null || install_package maven
  localstack/jdk25 >/dev/null 2>&1 || install_package openjdk-25-jdk-headless || true
  localstack/jdk25 >/dev/null
  localstack/node20 2>/dev/null || install_package nodejs || true
  command -v npm >/dev/null || install_package npm || true # some Node.js packages include npm and conflict with this one
  localstack/node20
}

# Builds the jars, the test classes and the archive once in a run, unless "verify" has built them.
# A second build would replace files that other checks are using, and its new jar would make the AOT cache stale.
build() (
  flock 9
  [[ ! -f $CI_WORK/built ]] || exit 0
  install_build_tools
  mvn -q -B -DskipTests package
  touch "$CI_WORK/built"
) 9>"$CI_WORK/build.lock"

# integration_tests MAVEN_ARGUMENT...: runs integration tests with the classes of the build.
integration_tests() {
  local check
  check=$(basename "$0")
  build
  rm -rf ./*/target/"$check-reports" # Failsafe would add the results of the previous run
  mvn test-compile failsafe:integration-test failsafe:verify -B --no-transfer-progress --fail-at-end \
    -Pprebuilt -Dtests.quiet=false -Dit.reports="$check-reports" -DtempDir="$check-temp" "$@"
  # AotCacheIT only prepares the other tests.
  grep -qs --exclude='*AotCacheIT.xml' '<testcase' ./*/target/"$check-reports"/TEST-*.xml ||
    { echo "No test matches $*. Check the tags of the tests." >&2; return 1; }
}

# Provides LocalStack's image, or skips the check. For a machine without a registry, LOCALSTACK_STANDIN may name a program that
# starts Docker, builds a substitute under the image's name and prints the export commands that Testcontainers needs.
require_localstack() {
  local standin=${LOCALSTACK_STANDIN:-../shared/tools/localstack-standin} exports
  if timeout 5m docker pull -q "$LOCALSTACK_IMAGE" 2>/dev/null; then
    return
  elif [[ -x $standin ]] && exports=$(with_apt timeout 10m "$standin"); then
    eval "$exports"
    echo "This check runs against a stand-in, not against LocalStack."
    echo "only against a stand-in, not LocalStack" >>"${CI_CAVEATS:-/dev/null}"
  else
    skip "$LOCALSTACK_IMAGE cannot be pulled (no Docker engine or no registry), and no stand-in is available"
  fi
}
