# redis-benchmark, and the search for big and hot keys. Times are masked, and lines in a random order are sorted.
redis-server --port 7000 --bind 127.0.0.1 --save '' --pidfile a.pid --daemonize yes > /dev/null
sleep 1
CLI='redis-cli -p 7000'
BENCH='redis-benchmark -p 7000'
(
  $CLI --bigkeys | sort
  $BENCH -t incr,GET,set -n 10 -P 4 -c 2 -d 20 -q 2> /dev/null | tr '\r' '\n' | grep second | cut -d: -f1
  $CLI mget key:__rand_int__ counter:__rand_int__
  $BENCH -t set -n 200 -r 3 -c 5 2> /dev/null | tr '\r' '\n' | grep -E '[a-z=]' | grep -v rps= | sed -E 's/[0-9]+\.[0-9]+|count [0-9]+/N/g' | uniq
  $CLI --scan | sort
  $CLI --hotkeys > /dev/null; echo "status $?"
  $CLI rpush l a b c; $CLI hset h a b; $CLI sadd s a; $CLI zadd z 1 a; $CLI xadd x 1 a b; $CLI set e ''
  $CLI --bigkeys | grep -v 'so far' | sort
  $CLI --bigkeys --pattern l | grep list
  head -c 5000 /dev/zero | $CLI -x set 'a b'
  $CLI --memkeys | grep -E '^Biggest +(string|list)' | tr -d 0-9 | sort
  $BENCH -n 5 incr l 2>&1 > /dev/null | grep Error
  $CLI flushall; $CLI config set maxmemory-policy allkeys-lfu lfu-log-factor 0 lfu-decay-time 0
  for i in {1..20}; do $CLI -r $i append k$i x; done > /dev/null
  $BENCH -n 100 -c 2 get k1 &> /dev/null
  $CLI --hotkeys | grep -v 'so far'
  $CLI --hotkeys --pattern k1 | grep 'so far'
  $CLI config set requirepass secret
  $CLI --bigkeys; echo "status $?"
  $BENCH -t get -n 5 2>&1 | grep -v simulated
  $BENCH -a wrong -t get -n 5 2>&1 | grep -v simulated
  $BENCH -h 127.0.0.1 -a secret -t incr -n 7 -c 3 &> /dev/null; echo "status $?"
  $CLI -a secret --no-auth-warning get counter:__rand_int__
) > state.txt 2>&1
