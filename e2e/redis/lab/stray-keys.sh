# A node starts on the snapshot of a server without a cluster, and later loses a slot to a higher epoch.
FLAGS='--bind 127.0.0.1 --daemonize yes --pidfile server.pid --logfile server.log'
LINES='DB loaded|keys for|dirty slot|Ready to'
mkdir single 7000 7001 7002
(
  redis-server --port 7003 --dir single $FLAGS; sleep 1
  redis-cli -p 7003 mset k1 1 k2 2 k3 3 k4 4 k5 5 k6 6 {k1}b 7; redis-cli -p 7003 shutdown; sleep 1
  for port in 7000 7001 7002; do redis-server --port $port --dir $port --cluster-enabled yes $FLAGS; done; sleep 1
  redis-cli --cluster create 127.0.0.1:{7000..7002} --cluster-yes > /dev/null; sleep 3
  redis-cli -p 7000 cluster delslots 449; redis-cli -p 7000 shutdown nosave; sleep 1
  cp single/dump.rdb 7000/; rm 7000/server.log
  redis-server --port 7000 --dir 7000 --cluster-enabled yes $FLAGS; sleep 3
  redis-cli -p 7000 dbsize
  redis-cli -p 7001 cluster setslot 325 node $(redis-cli -p 7001 cluster myid)
  redis-cli -p 7001 cluster bumpepoch > /dev/null; sleep 4
  redis-cli -p 7000 dbsize
  grep -E "$LINES" 7000/server.log | sed 's/^[^*#]*//; s/disk: .*/disk/; s/connections.*/connections/; s/[0-9a-f]\{40\}/ID/g'
) > state.txt 2>&1
