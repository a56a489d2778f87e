# redis-cli takes its options in any order. What the script finds is in state.txt.
for port in {7000..7006}; do
  mkdir $port
  redis-server --port $port --bind 127.0.0.1 --dir $port --cluster-enabled yes --daemonize yes --pidfile server.pid > /dev/null
done
sleep 1
(
  redis-cli --cluster-replicas 1 --cluster-yes --cluster create 127.0.0.1:{7000..7005} | tail -1
  sleep 3
  id0=$(redis-cli -p 7000 cluster myid)
  id1=$(redis-cli -p 7001 cluster myid)
  redis-cli --cluster-only-masters --cluster call 127.0.0.1:7000 ping | grep -c PONG
  redis-cli --cluster call --cluster-only-replicas 127.0.0.1:7000 ping | grep -c PONG
  redis-cli -e -c --cluster-search-multiple-owners -p 7001 --cluster check 127.0.0.1:7000 | tail -1

  # Of two values, the later one counts.
  redis-cli --cluster-from $id1 --cluster-slots 5 --cluster-to $id0 --cluster reshard 127.0.0.1:7000 \
    --cluster-slots 10 --cluster-yes > /dev/null
  redis-cli -p 7001 cluster nodes | grep myself | awk '{print $9}'
  sleep 2
  redis-cli --cluster-weight $id0=2 $id1=1 --cluster-simulate --cluster rebalance 127.0.0.1:7000 | grep Rebalancing
  redis-cli --cluster-slave --cluster-master-id $id1 --cluster add-node 127.0.0.1:7006 127.0.0.1:7000 | tail -1
  redis-cli -p 7006 role | head -3

  # Without --cluster they have no effect, and after a command they are its arguments.
  redis-cli --cluster-yes --cluster-replicas 1 -p 7000 ping
  redis-cli -p 7000 echo --cluster-yes
  redis-cli --cluster-nope --cluster check 127.0.0.1:7000; echo "status $?"
  redis-cli -p 7000 --cluster-replicas; echo "status $?"
  redis-cli --cluster-weight a=1 --cluster rebalance 127.0.0.1:7000 --cluster-weight b=1; echo "status $?"
  redis-cli --cluster-replicas --cluster -p 7000 ping
) > state.txt 2>&1
