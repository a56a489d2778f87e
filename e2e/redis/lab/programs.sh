# What the programs of Redis 8.8 and Valkey 9.1 say about themselves, and when they do not start.
(
  for name in redis valkey; do
    mkdir $name; cd $name
    $name-cli --version
    $name-server --version | sed 's/ malloc.*//'
    $name-server --port 7000 --bind 127.0.0.1 --replicaof 127.0.0.1 x
    $name-server --port 7000 --bind 127.0.0.1 --nonsense 1 2>&1 | grep -E 'nonsense|Bad dir|abort' | sed 's/^[^#>B]*//'
    $name-server missing.conf --port 7000 | sed 's/^[0-9]*:\(.\) [^#]*\(.*\) .\/.*/\1 \2/'
    for i in 1 2; do
      $name-server --port 7000 --bind 127.0.0.1 --cluster-enabled yes --daemonize yes --logfile $i.log --pidfile $i.pid
      sleep 1
    done
    $name-server --port 7001 --bind 127.0.0.1 --cluster-enabled yes --daemonize yes --logfile 3.log --pidfile 3.pid
    sleep 1
    $name-cli -p 7001 cluster myid | grep -c $($name-cli -p 7000 cluster myid)
    $name-cli -t 1 -4 -u $name://127.0.0.1:7000 ping
    $name-cli -p 7000 -t x ping; $name-cli -p 7000 -4 -6 ping; $name-cli -p 70000 ping
    $name-cli -p 7000 --scan --count 5
    $name-cli -p 7001 shutdown nosave; kill $(cat 1.pid); sleep 1
    $name-cli -p 7000 ping
    grep -E 'starting|version=|mode=|I.m|Ready|requested|bye' 1.log | sed 's/^[0-9]*:\(.\) [^*#]*/\1 /; s/pid=.*//; s/I.m .*//'
    grep -E 'listening' 2.log | sed 's/^[^#]*//'
    cd ..
  done
  for names in 'redis valkey' 'valkey redis'; do
    cd $(echo $names | awk '{print $1}')
    $(echo $names | awk '{print $2}')-server --port 7000 --bind 127.0.0.1 > 4.log; cat 4.log | grep -E 'signature|handle' | sed 's/^[^#]*//'
    cd ..
  done
) > state.txt 2>&1
