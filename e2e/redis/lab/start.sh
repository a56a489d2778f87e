# A start script with commands, which waits for its servers and answers redis-cli's question.
cat > nodes.sh <<'END'
#!/bin/bash
set -eu
HERE="$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)"
FIRST=7000
END_PORT=$((FIRST + ${2:-3}))
port=$FIRST

if [ $# -eq 0 ]; then
  echo "Usage: $0 up|join|down"
  exit 2
elif [ "$1" == up ]; then
  while [ $((port < END_PORT)) != 0 ]; do
    [ -d $port ] || mkdir $port
    redis-server --port $port --bind 127.0.0.1 --dir "$HERE/$port" --cluster-enabled yes --pidfile server.pid --daemonize yes > /dev/null
    until redis-cli -p $port ping > /dev/null 2>&1; do sleep 0.1; done
    echo "$port is up"
    port=$((port + 1))
  done
  exit 0
fi

case $1 in
  join)
    hosts=
    for ((; port < END_PORT; port++)); do hosts="$hosts 127.0.0.1:$port"; done
    yes yes | redis-cli --cluster create $hosts | tail -1
    for port in $(seq $FIRST $((END_PORT - 1))); do
      while ! redis-cli -p $port cluster info | grep -q cluster_state:ok; do sleep 0.5; done
    done
    ;;
  down)
    while redis-cli -p $port shutdown nosave 2> /dev/null; do ((++port < END_PORT)) || break; done
    ;;
esac
END
{
  bash nodes.sh; echo "status $?"
  bash nodes.sh up && bash nodes.sh join
  if [ "$(redis-cli -c -p 7000 set foo bar)" = OK ]; then echo written; fi
  seq 7000 7002 | while read port; do redis-cli --cluster info 127.0.0.1:$port | grep -c 'slots |'; done
  bash nodes.sh down; echo "status $?"
} > state.txt
rm nodes.sh
