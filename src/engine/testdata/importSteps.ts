// What a person types in the lab to import the keys of a plain server into a cluster.

export const IMPORT =
  'redis-cli --cluster import 127.0.0.1:7000 --cluster-from 127.0.0.1:6379 --cluster-copy';

export const START_CLUSTER =
  'for p in 7000 7001 7002; do mkdir -p $p; redis-server --port $p --dir $p --cluster-enabled yes --daemonize yes; done; redis-cli --cluster create 127.0.0.1:{7000..7002} --cluster-yes; sleep 3';

/** The command lines under the lab's hint on importing. */
export const adviceIn = (screen: string): string =>
  /^hint: These lines.*((?:\n {2}.*)+)/m.exec(screen)?.[1]?.slice(1) ?? '';
