# What a reader has and does who follows a guide: this runs before the first step. A line that fails ends the test.
set -ex

# A machine of the reader's own, with all addresses that the guides name. What is written or installed here, or listens,
# is seen by nobody outside, and gone with this shell.
ip link set lo up
for number in {1..9}; do ip address add "10.0.0.$number" dev lo; done
mount -t tmpfs tmpfs /run
[ -z "${INSTALLED:-}" ] || mount --bind "$INSTALLED" "$LOCAL_REPOSITORY/io/election"
for directory in /etc /usr/bin /usr/lib /var/lib "$CHECKOUT"; do
  mkdir -p "/run/changes$directory" "/run/work$directory"
  mount -t overlay overlay -o "lowerdir=$directory,upperdir=/run/changes$directory,workdir=/run/work$directory" "$directory"
done
cd "$CHECKOUT"
# The units ask for Java at this path.
[ /usr/bin/java -ef "$(command -v java)" ] || ln -sf "$(realpath "$(command -v java)")" /usr/bin/java

# Other tests keep this machine busy, which no guide means: nodes have more time, and compile and load less. Other
# programs cannot use the classes of node.jar, and would say so.
export JDK_JAVA_OPTIONS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${CLASS_DATA:+\"$CLASS_DATA\" -Xlog:disable}"
export ELECTION_HEARTBEAT_INTERVAL=300ms ELECTION_TIMEOUT_MIN=3s ELECTION_TIMEOUT_MAX=5s
[ -z "${CLASS_DATA:-}" ] || export ELECTION_WARM_UP=false

# Maven alone sees the network outside, for what it has to download. Its tests take any port there.
export QUARKUS_HTTP_TEST_PORT=0 QUARKUS_ANALYTICS_DISABLED=true QUARKUS_TEST_WAIT_TIME=PT5M
mvn() {
  nice -n 10 nsenter --net=/proc/self/fd/9 mvn -B -ntp "$@"
}

# Files that a guide shows.
put() { mkdir -p "$(dirname "$1")" && cat >"$1"; }
add() { mkdir -p "$(dirname "$1")" && cat >>"$1"; }

# The last list of dependencies in a POM is that of the application.
depend() {
  cat >dependency.xml
  sed -i "$(($(grep -n '</dependencies>' "$1" | tail -n 1 | cut -d: -f1) - 1))r dependency.xml" "$1"
}

# A reader looks again until it is so.
eventually() {
  { set +x; } 2>/dev/null
  until "$@"; do sleep 0.5; done
  set -x
}

listeners() {
  cat /proc/net/tcp /proc/net/tcp6 | grep -c ' 0A ' || :
}

listens() {
  kill -0 "$program" || { cat "$screen"; exit 1; }
  (($(listeners) > listened))
}

# Opens another terminal for a program that goes on until it is stopped. Its output is in $screen.
terminals=0
stays() {
  screen=/run/terminal-$((terminals += 1))
  mkfifo "$screen.keys"
  listened=$(listeners)
  bash -c "$1" <>"$screen.keys" >"$screen" 2>&1 &
  program=$!
  [[ $1 == *' run '* || $1 == 'java -cp '* ]] || eventually listens
}

# Types a line into the last of these terminals.
enter() {
  echo "$*" >"$screen.keys"
}

# Stops all that was started.
close() {
  kill -TERM -- -1
  wait
}

# Three nodes as they are without any configuration, one of which leads.
cluster() {
  for node in 1 2 3; do stays "java -jar distribution/node.jar -Dnode.id=$node"; done
  eventually leads
}

# Records all packets of this machine from now on. 17 and 3 are AF_PACKET and SOCK_RAW, and 3 is every protocol.
capture() {
  perl -e 'socket(S, 17, 3, unpack("S", pack("n", 3))) or die $!; open(F, ">", "/run/packets") or die $!;
    syswrite(F, $_) while sysread(S, $_, 1 << 17)' &
  eventually test -e /run/packets
}

# The packets hold a signed order, but neither a login nor the text of this file.
showsNoSecret() {
  eventually grep -aq 'X-Election-Operator: ' /run/packets
  (($(grep -aci -e 'authorization: ' -e "$(cat "$1")" /run/packets) == 0))
}

# Enters a new directory with the pom.xml of this example, without our dependency and those after it.
projectWithoutElection() {
  cd "$(mktemp -d -p /run)"
  sed -z 's#<dependency>\s*<groupId>io.election<.*</dependency>##' "$CHECKOUT/examples/$1/pom.xml" >pom.xml
}

# A Spring Boot application with a scheduler and H2, in a new directory, before it has Election.
springApplication() {
  projectWithoutElection spring-boot
  put src/main/java/org/acme/Orders.java <"$CHECKOUT/examples/spring-boot/src/main/java/org/acme/Orders.java"
  export JDK_JAVA_OPTIONS="$JDK_JAVA_OPTIONS -Dh2.bindAddress=127.0.0.1"
}

# The same with a web server and no database, on the oldest supported Spring Boot.
springWebApplication() {
  springApplication
  sed -z -i 's#<version>4[.0-9]*<#<version>4.0.0<#; s#starter-jdbc#starter-web#; s#<dependency>\s*<groupId>com.h2database<.*</dependency>##' pom.xml
}

# The first class of the guide for Spring Boot.
springJob() {
  awk '/^```/ && found { exit } found; /^```java$/ { found = 1 }' "$CHECKOUT/docs/applications/spring-boot.md" |
    put src/main/java/org/acme/Billing.java
}

# Of two replicas of that application only the first prints this line, and the second after the first has stopped.
handsOver() {
  java -jar target/*.jar --server.port=0 >first.txt 2>&1 &
  local first=$!
  eventually grep "$1" first.txt
  java -jar target/*.jar --server.port=0 >second.txt 2>&1 &
  eventually grep 'the leases are in' second.txt
  (($(grep -c "$1" second.txt) == 0))
  kill "$first"
  eventually grep "$1" second.txt
  close
}

# The same on demand, where either program may print the line until the first has stopped.
goesOn() {
  java -jar target/*.jar --server.port=0 >first.txt 2>&1 &
  local first=$!
  eventually grep "$1" first.txt
  java -jar target/*.jar --server.port=0 >second.txt 2>&1 &
  eventually grep 'the leases are in' second.txt
  kill "$first"
  eventually grep "$1" second.txt
  (($(cat first.txt second.txt | grep -c ', with token ') == 0))
  close
}

# A Jakarta EE application in a new directory, before it has Election. Its build fetches Payara Micro and H2.
jakartaApplication() {
  projectWithoutElection jakarta-ee
}

# Of the last two programs only one prints this line, and the other one after that has stopped.
takesOver() {
  local first=/run/terminal-$((terminals - 1)) leader follower
  eventually grep 'the leases are in' "$first"
  eventually grep 'the leases are in' "$screen"
  eventually grep "$1" "$first" "$screen"
  if grep -q "$1" "$first"; then leader=$first follower=$screen; else leader=$screen follower=$first; fi
  eventually printsTwice "$1" "$leader"
  (($(grep -c "$1" "$follower") == 0))
  kill "$(sed -n 's/.*client [^ ]*:\([0-9]*\): leads .*/\1/p' "$leader" | head -n 1)"
  eventually grep "$1" "$follower"
  close
}

printsTwice() {
  (($(grep -c "$1" "$2") >= 2))
}

# One of the nodes on these ports leads.
leads() {
  for port in ${*:-7101 7102 7103 7104 7105}; do
    ! curl -fs "http://127.0.0.1:$port/leader" || return 0
  done
  return 1
}

# The last program prints these lines in any order, below those that the guide has shown before. Numbers and units of
# time may differ, and an ellipsis stands for any text.
declare -A shown
prints() {
  local line pattern above=${shown[$screen]:-0}
  while IFS= read -r line; do
    pattern=$(sed -E 's/[][\.*^$()+?{|]/\\&/g; s/[0-9]+/[0-9]+/g
      s/(\\\.\[0-9]\+)? m?s\b/(\\.[0-9]+)? m?s/g; s/ ?… ?/.*/g' <<<"$line")
    eventually findsBelow "$above" "$pattern"
    shown[$screen]=$((found > ${shown[$screen]:-0} ? found : ${shown[$screen]:-0}))
  done
}

# Sets $found to the number of the first line on the screen, below this one, that matches.
findsBelow() {
  found=$(tail -n "+$(($1 + 1))" "$screen" | grep -a -n -m 1 -E -e "$2") && found=$(($1 + ${found%%:*}))
}

# Runs a command, which prints what the guide says.
shows() {
  diff <(eval "$1") <(printf '%s' "$2")
}
