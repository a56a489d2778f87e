# Backups of a running server's append-only files. A second server starts on each one.
FLAGS='--bind 127.0.0.1 --daemonize yes --pidfile server.pid --logfile server.log'
cat > check.sh <<END
echo "== \$1"; redis-server --port 7001 --dir \$1 --appendonly \$2 $FLAGS; sleep 1
grep -E 'Unable to|Bad file|Invalid AOF' \$1/server.log | sed 's/^[^#]*//; s/only file .*/only file/'
redis-cli -p 7001 keys '*' 2>/dev/null | grep . | sort; redis-cli -p 7001 shutdown nosave 2>/dev/null; sleep 0.3
END
FROM=live/appendonlydir
(
  mkdir live; redis-server --port 7000 --dir live --appendonly yes $FLAGS; sleep 1
  for mode in always everysec no; do
    redis-cli -p 7000 config set appendfsync $mode; redis-cli -p 7000 set $mode 1
    mkdir $mode; cp -r $FROM $mode/
  done
  for mode in always everysec no; do sh check.sh $mode yes; done
  TO=cat/appendonlydir; mkdir -p $TO; for file in 1.base.rdb 1.incr.aof manifest; do cat $FROM/appendonly.aof.$file > $TO/appendonly.aof.$file; done; sh check.sh cat yes
  TO=refreshed/appendonlydir; mkdir -p $TO; cp $FROM/* $TO; redis-cli -p 7000 del always; cp $FROM/*.incr.aof $TO; sh check.sh refreshed yes
  TO=no-base/appendonlydir; mkdir -p $TO; cp $FROM/*.manifest $FROM/*.incr.aof $TO; sh check.sh no-base yes
  TO=no-incr/appendonlydir; mkdir -p $TO; cp $FROM/*.manifest $FROM/*.base.rdb $TO; sh check.sh no-incr yes
  TO=no-manifest/appendonlydir; mkdir -p $TO; cp $FROM/*.base.rdb $FROM/*.incr.aof $TO; sh check.sh no-manifest yes
  TO=bad-incr/appendonlydir; mkdir -p $TO; cp $FROM/* $TO; echo junk > $TO/appendonly.aof.1.incr.aof; sh check.sh bad-incr yes
  TO=bad-manifest/appendonlydir; mkdir -p $TO; cp $FROM/* $TO; echo junk > $TO/appendonly.aof.manifest; sh check.sh bad-manifest yes

  redis-cli -p 7000 bgrewriteaof; sleep 1; redis-cli -p 7000 set later 1; ls $FROM
  TO=rewritten/appendonlydir; mkdir -p $TO; cp $FROM/* $TO; sh check.sh rewritten yes
  TO=emptied-incr/appendonlydir; mkdir -p $TO; cp $FROM/* $TO; echo -n > $TO/appendonly.aof.2.incr.aof; sh check.sh emptied-incr yes
  mkdir as-dump; cat $FROM/*.base.rdb > as-dump/dump.rdb; sh check.sh as-dump no

  # The server goes on writing to a file that was moved.
  mkdir moved; mv $FROM moved/; redis-cli -p 7000 set after-move 1; sh check.sh moved yes
  redis-cli -p 7000 bgrewriteaof; sleep 1; ls $FROM
  redis-cli -p 7000 set last 1; kill -9 $(cat live/server.pid); sleep 0.3; sh check.sh live yes
) > state.txt 2>&1
rm check.sh
