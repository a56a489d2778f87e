# An upgrade by hand: Valkey starts on the files of Redis 7.0, and each client talks to both.
cat > server.cfg <<END
port 7000
bind 127.0.0.1
daemonize yes
pidfile server.pid
logfile server.log
cluster-enabled yes
END
(
  redis-server server.cfg; sleep 1
  redis-cli -p 7000 cluster addslotsrange 0 16383; sleep 3
  valkey-cli -p 7000 set greeting hello
  valkey-cli -p 7000 config get repl-backlog-size
  ID=$(redis-cli -p 7000 cluster myid)
  kill $(cat server.pid); sleep 1
  redis-cli -p 7000 ping; valkey-cli -p 7000 ping
  redis-server server.cfg --cluster-blacklist-ttl 5
  valkey-server server.cfg --cluster-blacklist-ttl 5; sleep 3
  redis-cli -p 7000 get greeting
  redis-cli -p 7000 config get repl-backlog-size
  valkey-cli -p 7000 cluster myid | grep -c $ID
  valkey-cli -p 7000 config set masterauth secret; valkey-cli -p 7000 config rewrite
  grep -E 'auth|blacklist' server.cfg | sed 's/"//g' | grep -c -E '^(primaryauth secret|cluster-blacklist-ttl 5)$'
  valkey-cli -p 7000 shutdown; sleep 1
  # There is no way back.
  grep -v -E 'auth|blacklist' server.cfg | head -6 > old.cfg; redis-server old.cfg; sleep 1
  grep -E 'is starting|Ready to|bye|signature' server.log | sed 's/^[^*#]*//'
) > state.txt 2>&1
