# shellcheck shell=bash disable=SC2154 # reader.sh sets $program and $screen.
# Continues reader.sh for write-a-store-or-transport.md: starts, kills and checks nodes 1 to 3.

export ELECTION_WARM_UP=false
# A node would warn that it ignores this setting of Maven's tests.
unset QUARKUS_TEST_WAIT_TIME
# SQLite's driver unpacks a library, which a killed process leaves behind.
export JDK_JAVA_OPTIONS="$JDK_JAVA_OPTIONS -Dorg.sqlite.tmpdir=/run"
declare -A processes screens stores
token=0

# Leaves the checkout for the release's bundle.
unpackBundle() {
  local name
  name=$(release/bundle /run/bundle)
  tar -xf "/run/bundle/$name.tar.gz" -C /run/bundle
  cd "/run/bundle/$name" || exit
}

# The last program is this node, on this store.
isNode() {
  processes[$1]=$program screens[$1]=$screen stores[$1]=$2
}

startNode() {
  stays "./election -Dnode.id=$1 -Delection.storage=$2 -Delection.bootstrap=false"
  isNode "$1" "$2"
}

stopNode() {
  kill "-$1" "${processes[$2]}"
  wait "${processes[$2]}" || :
}

isReady() {
  curl -fs "http://127.0.0.1:710$1/q/health/ready"
}

# A leader's fencing token is its term.
readToken() {
  now=$(leads 7101 7102 7103 | grep -o '"term":[0-9]*' | head -n 1 | cut -d: -f2)
  [ -n "$now" ]
}

# Compares the leader's token with the last one, by an operator of `test`.
tokenIs() {
  eventually readToken
  test "$now" "$1" "$token"
  token=$now
  echo "token $token on ${stores[1]}, ${stores[2]} and ${stores[3]}"
}

restoresItsRecord() {
  startNode "$1" "${stores[$1]}"
  eventually grep "node $1 restored term [1-9].* from store ${stores[$1]} " "${screens[$1]}"
}

takesLead() {
  leads "710$1" || ./election transfer "$1"
}

killEachLeader() {
  for node in 1 2 3; do
    eventually isReady "$node"
    eventually takesLead "$node"
    tokenIs -ge
    stopNode KILL "$node"
    tokenIs -gt
    restoresItsRecord "$node"
  done
}

# No running member can tell the others the term then.
killAll() {
  for node in 1 2 3; do stopNode KILL "$node"; done
  for node in 1 2 3; do restoresItsRecord "$node"; done
  tokenIs -gt
  for node in 1 2 3; do eventually isReady "$node"; done
}

# The steps of the page.
switchNode() {
  stopNode TERM "$1"
  rm -r "data/node-$1"
  startNode "$1" "$2"
  eventually isReady "$1"
  tokenIs -ge
}

# The launcher ends with this one line for these arguments, and changes no file of a node.
refuses() {
  local before output
  before=$(find data -type f -exec cksum {} +)
  if output=$(./election "${@:2}" 2>&1); then exit 1; fi
  output=$(grep -v '^NOTE: Picked up' <<<"$output")
  [[ $output == "election: "*"$1"* && $output != *$'\n'* ]]
  [ "$(find data -type f -exec cksum {} +)" = "$before" ]
}
