# Waits beside an Election node, and tells the others when it has died.
#
# The node writes what is to be told then, one line each time, and the last line counts; an empty one
# says that there is nothing. Fields have tabs between them: how many times to look whether the node
# is dead, how many seconds an heir has to answer, the message, and the URL of each heir.
#
# $1: the node's process. Only what every sh has; what is secret stands in no argument and no file.

trap '' INT TERM HUP PIPE
set -f
# Keeps no file system busy.
cd /
node=$1

# Reads the state of a process, how many threads it has left and when it started.
look() {
  { read -r stat <"/proc/$1/stat"; } 2>/dev/null || return 1
  # The name before that stands in parentheses, and may hold anything.
  set -- ${stat##*') '}
  state=$1 threads=${18} start=${20}
}

# Whether the process that started then has run its last instruction. A zombie with more than one
# thread has lost its first one only.
is_dead() {
  if look "$1"; then
    [ "$start" != "$2" ] || { [ "$state" = Z ] && [ "$threads" = 1 ]; }
  else
    ! kill -0 "$1" 2>/dev/null
  fi
}

# Looks so many times; each takes a millisecond or more.
await_death() {
  looks=$3
  until is_dead "$1" "$2"; do
    [ "$looks" -gt 0 ] || return 1
    looks=$((looks - 1))
    sleep 0.001
  done
}

# Replaces a subshell, and takes the message and the URL from standard input.
call() {
  exec curl -q -s -f -g -k --noproxy '*' -o /dev/null -H 'Content-Type: application/json' -K -
}

# Starts the first call ahead, since curl needs several milliseconds to load. It waits for descriptor 4.
# A here-document is a pipe in most shells, and /proc opens its other end.
start_call() {
  exec 3<<END
#
END
  if [ -p "/proc/$$/fd/3" ] && command exec 4>"/proc/$$/fd/3"; then
    call <&3 4>&- &
    waiting=$!
    trap 'exec 4>&-; wait' EXIT
  fi
  exec 3<&-
}

request() {
  printf 'max-time = %s\ndata-binary = %s\nurl = %s\n' "$patience" "$message" "$1"
}

tell() {
  if [ -n "$waiting" ]; then
    request "$1" >&4
    exec 4>&-
    set -- "$waiting"
    waiting=
    wait "$1"
  else
    request "$1" | call
  fi
}

refuse() {
  echo "$1"
  exit 1
}

[ "$(command -v printf)" = printf ] || refuse "sh has no printf of its own"
curl --version >/dev/null 2>&1 || refuse "there is no curl"
sleep 60 >/dev/null 2>&1 &
child=$!
look "$child" || refuse "/proc does not show processes"
born=$start
is_dead "$child" "$born" && refuse "/proc shows a process as dead that lives"
kill -9 "$child"
await_death "$child" "$born" 1000 || refuse "/proc does not show that a process is dead"
look "$node" || refuse "/proc does not show this node"
born=$start
echo "started $born"
exec >/dev/null 2>&1

waiting=
start_call

will=
while IFS= read -r line; do
  will=$line
done

# The pipe is at its end: the node has closed it, or is dying.
[ -n "$will" ] || exit 0
IFS='	'
set -- $will
looks=$1 patience=$2 message=$3
shift 3
unset IFS
await_death "$node" "$born" "$looks" || exit 1
for heir; do
  tell "$heir" && exit 0
done
