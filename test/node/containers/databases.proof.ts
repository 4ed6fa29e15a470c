// Tests database client output, both in the server's container and from other Pods.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from './clusterSession.ts';

const { type, pass, apply } = createKubectlTerminal();

apply(`
apiVersion: v1
kind: Pod
metadata: {name: store, labels: {app: store}}
spec:
  volumes: [{name: data, emptyDir: {}}]
  containers:
  - {name: redis, image: "redis:7.2", args: [--requirepass, elm, --maxmemory, 2mb]}
  - {name: postgres, image: "postgres:16", env: [{name: POSTGRES_PASSWORD, value: oak}], volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]}
  - {name: mysql, image: "mysql:8.4", env: [{name: MYSQL_ROOT_PASSWORD, value: oak}, {name: MYSQL_DATABASE, value: shop}]}
---
apiVersion: v1
kind: Service
metadata: {name: store}
spec: {selector: {app: store}, ports: [{name: redis, port: 6379}, {name: postgres, port: 5432}, {name: mysql, port: 3306}]}
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  containers:
  - {name: redis, image: redis, command: [sleep, 1d]}
  - {name: postgres, image: postgres, command: [sleep, 1d], env: [{name: PGPASSWORD, value: oak}]}
  - {name: mysql, image: mysql, command: [sleep, 1d]}
`);

const failed = (code: number): string => `command terminated with exit code ${code}\n[${code}]\n`;

test('Redis stores and returns values', () => {
  expect(type('exec store -c redis -- redis-cli ping')).toBe('NOAUTH Authentication required.\n');
  expect(type('exec store -c redis -- redis-cli --no-auth-warning -a elm set tree oak')).toBe('OK\n');
  expect(type('exec client -c redis -- redis-cli -h store --no-auth-warning -a elm get tree')).toBe('oak\n');
  expect(type('exec client -c redis -- redis-cli -h store --no-auth-warning -a elm rpush trees elm ash')).toBe('2\n');
  expect(type('exec store -c redis -- redis-cli --no-auth-warning -a elm lrange trees 0 -1')).toBe('elm\nash\n');
  expect(type('exec store -c redis -- redis-cli --no-auth-warning -a elm keys tree[s-z]')).toBe('trees\n');
  expect(type('exec store -c redis -- redis-cli --no-auth-warning -a elm keys tree[')).toBe('\n');
  expect(type('exec store -c redis -- redis-cli --no-auth-warning -a elm config get maxmemory')).toBe(
    'maxmemory\n2097152\n',
  );
  expect(type('exec client -c redis -- redis-cli -h nobody ping')).toBe(
    `Could not connect to Redis at nobody:6379: Name or service not known\n${failed(1)}`,
  );
});

test('PostgreSQL executes statements, and its data survives a restart', () => {
  // PostgreSQL executes statements.
  expect(
    type(`exec store -c postgres -- psql -U postgres -c 'create table trees (id serial primary key, name text)'`),
  ).toBe('CREATE TABLE\n');
  expect(type('exec client -c postgres -- sh -c "echo"')).toBe('\n');
  expect(type(`exec client -c postgres -- psql -h store -U postgres -c "insert_into"`)).toContain('syntax error');
  expect(type(`exec store -c postgres -- psql -U postgres -tAc 'select 6*7'`)).toBe('42\n');
  expect(type(`exec store -c postgres -- psql -U postgres -c 'select id, name from trees'`)).toBe(
    ' id | name \n----+------\n(0 rows)\n\n',
  );
  expect(type('exec store -c postgres -- psql')).toBe(
    `psql: error: connection to server on socket "/var/run/postgresql/.s.PGSQL.5432" failed: FATAL:  role "root" does not exist\n${failed(2)}`,
  );
  expect(type('exec client -c postgres -- pg_isready -h store')).toBe('store:5432 - accepting connections\n');

  // Data in a volume survives a server restart.
  type(`exec store -c postgres -- psql -U postgres -c 'insert into trees (name) values (1)'`);
  type('exec store -c postgres -- kill 1');
  pass(10);
  expect(type('get pod store -o jsonpath={.status.containerStatuses[?(@.name=="postgres")].restartCount}')).toBe('1');
  expect(type(`exec store -c postgres -- psql -U postgres -tAc 'select count(*) from trees'`)).toBe('1\n');
});

test('MySQL requires the password, and the clients run interactively in a terminal', () => {
  // MySQL requires the password.
  expect(type('exec client -c mysql -- mysql -h store -uroot -e status')).toMatch(
    /^ERROR 1045 \(28000\): Access denied for user 'root'@'10\.244\.\d+\.\d+' \(using password: NO\)\n/,
  );
  expect(type('exec client -c mysql -- mysql --hst store')).toBe(
    `mysql: [ERROR] unknown option '--hst'.\n${failed(2)}`,
  );
  expect(type('exec client -c postgres -- psql --hst store')).toBe(
    `psql: unrecognized option '--hst'\npsql: hint: Try "psql --help" for more information.\n${failed(1)}`,
  );
  expect(
    type(
      `exec store -c postgres -- psql -U postgres -c 'create table constructor (valueof text)' -c 'drop table constructor' -c 'create database constructor'`,
    ),
  ).toBe('CREATE TABLE\nDROP TABLE\nCREATE DATABASE\n');
  expect(
    type(
      `exec store -c mysql -- mysql -poak shop -e 'create table t (id int, name text); insert into t values (1, "oak"); select * from t'`,
    ),
  ).toBe('mysql: [Warning] Using a password on the command line interface can be insecure.\nid\tname\n1\toak\n');

  // Database clients run interactively in a terminal.
  expect(
    type('exec -it store -c redis -- redis-cli -a elm --no-auth-warning', ['set oak 5', 'get oak', 'incr oak', 'quit']),
  ).toBe(
    '127.0.0.1:6379> set oak 5\nOK\n127.0.0.1:6379> get oak\n"5"\n127.0.0.1:6379> incr oak\n(integer) 6\n127.0.0.1:6379> quit\n',
  );
  expect(type('exec -it store -c postgres -- psql -U postgres', ['select 6*7', 'as answer;', '\\nope', '\\q'])).toBe(
    'psql (16.11 (Debian 16.11-1.pgdg13+3))\nType "help" for help.\n\npostgres=# select 6*7\npostgres-# as answer;\n answer \n--------\n     42\n(1 row)\n\npostgres=# \\nope\ninvalid command \\nope\nTry \\? for help.\npostgres=# \\q\n',
  );
  const screen = type('exec -it store -c mysql -- bash', [
    'mysql -poak',
    'use shop',
    'insert into t values (2, "elm");',
    'select * from t;',
    'exit',
    'exit',
  ]);
  expect(screen).toContain(
    'mysql> use shop\nDatabase changed\nmysql> insert into t values (2, "elm");\nQuery OK, 1 row affected (0.01 sec)\n\nmysql> select * from t;\n+----+------+\n',
  );
  expect(screen).toMatch(/2 rows in set \(0\.00 sec\)\n\nmysql> exit\nBye\n\S+# exit\n$/);
});
