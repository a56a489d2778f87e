# What differs between the versions of redis-benchmark: --cluster, placeholders and errors. Ids and times are masked.
for p in 7000 7001 7002 7003; do
  mkdir $p; redis-server --port $p --bind 127.0.0.1 --dir $p --cluster-enabled yes --save '' --pidfile a.pid --daemonize yes > /dev/null
done
sleep 1
redis-cli --cluster create 127.0.0.1:{7000..7002} --cluster-yes > /dev/null
sleep 4
BENCH='redis-benchmark -p 7000 --cluster'
(
  $BENCH -t set -n 300 -c 3 2> /dev/null | tr '\r' '\n' | grep -E '[a-z=]' | grep -v rps= | sed -E 's/[0-9]+\.[0-9]+|count [0-9]+|[0-9a-f]{40} .*/N/g' | uniq
  redis-cli -p 7000 flushall
  echo 'One client uses one master. Does it use one slot, or many?'
  $BENCH -t incr -n 200 -c 1 &> /dev/null
  for p in 7000 7001 7002; do redis-cli -p $p --scan; done | grep counter | head -5 | wc -l
  for p in 7000 7001 7002; do redis-cli -p $p flushall; done
  echo 'A pipeline has one tag.'
  $BENCH -n 10 -P 10 -c 1 -q set 'k{tag}' v &> /dev/null
  for p in 7000 7001 7002; do redis-cli -p $p --scan; done | wc -l
  $BENCH -t set -n 3000 -c 3 &> /dev/null
  for p in 7000 7001 7002; do redis-cli -p $p --scan | grep -E '^key:[{]...[}]:__rand_int__$' | head -1 | wc -l; done
  $BENCH -n 300 -c 3 get foo 2>&1 > /dev/null | grep Error | head -1 | sed -E 's/:[0-9]+:/:PORT:/'
  redis-benchmark -p 7003 --cluster -t get -n 5 2>&1 | grep -v simulated
  redis-benchmark -p 7004 --cluster -t get -n 5 2>&1 | grep -v simulated
  for p in 7000 7001 7002 7003; do redis-cli -p $p shutdown nosave; done
  sleep 1
  redis-server --port 7004 --bind 127.0.0.1 --save '' --pidfile a.pid --daemonize yes > /dev/null
  sleep 1
  redis-benchmark -p 7004 --cluster -t get -n 5 2>&1 | grep -v simulated
  redis-benchmark -p 7004 -n 1 -d 5 -r 1 set '__data__:__rand_1st__:{tag}' a__data__b__data__ &> /dev/null
  redis-cli -p 7004 --scan
  redis-cli -p 7004 get "$(redis-cli -p 7004 --scan)"
  redis-cli -p 7004 --bigkeys | grep -i summary
  redis-cli -p 7004 config set requirepass secret
  redis-benchmark -p 7004 --cluster -t get -n 5 2>&1 | grep -v simulated
  redis-benchmark -p 7004 --cluster -a wrong -t get -n 5 2>&1 | grep -v simulated
) > state.txt 2>&1
