# The steps of Valkey's cluster tutorial, with the stock valkey.conf.
for port in 7000 7001 7002 7003; do
  mkdir $port; cd $port
  sed "s/^port 6379/port $port/; s/# cluster-enabled/cluster-enabled/; s/daemonize no/daemonize yes/; s|/var/run/valkey_6379|server|; s/sync-delay 5/sync-delay 0/; s/ -::1//" ../valkey.conf > valkey.cfg
  valkey-server ./valkey.cfg > /dev/null
  cd ..
done
sleep 1
(
  valkey-cli --cluster create 127.0.0.1:{7000..7002} --cluster-yes | grep -E 'Primary|allocation|covered' | sed 's/^[^A-Z]*0m//; s/^.*1m//'
  sleep 3
  valkey-cli -c -p 7000 set foo bar
  FIRST=$(valkey-cli -p 7000 cluster myid); SECOND=$(valkey-cli -p 7001 cluster myid)
  valkey-cli --cluster reshard 127.0.0.1:7000 --cluster-from $FIRST --cluster-to $SECOND --cluster-slots 2 --cluster-yes | grep Moving | sed "s/$FIRST/ID/"
  sleep 2
  valkey-cli --cluster add-node 127.0.0.1:7003 127.0.0.1:7000 --cluster-replica --cluster-primary-id $FIRST | grep -c 'as replica of 127.0.0.1:7000'
  sleep 3
  redis-cli --cluster info 127.0.0.1:7000 | grep '^127.0.0.1:7000' | sed 's/(.*)//'
  valkey-cli --cluster del-node 127.0.0.1:7000 $(valkey-cli -p 7003 cluster myid) | grep -c 'removed from the cluster'
  valkey-cli -c -p 7001 get foo
) > state.txt 2>&1
