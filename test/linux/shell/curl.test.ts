// The options of curl, against nginx and httpbin. Messages and exit codes are those of the real curl.
import { beforeAll, expect, it } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const driver = new TerminalDriver(initialClusterState('standard'));

const site = [
  'ssl_certificate /etc/nginx/conf.d/tls.crt; ssl_certificate_key /etc/nginx/conf.d/tls.key;',
  'server { listen 443 ssl; ssl_protocols TLSv1.3; return 200 $ssl_protocol; }',
  'server { listen 8443 ssl; ssl_protocols TLSv1.2; return 200 $ssl_protocol; }',
  'server { listen 9443 ssl; return 200 $ssl_protocol; }',
  'server { listen 80; location / { return 200 "$server_protocol $request_uri $http_cookie"; } location /loop { return 302 /loop; }',
  'location /login { add_header Set-Cookie "id=7; Path=/"; return 302 /home; } location /busy { return 503 busy; } }',
].join('\n');

const overrides =
  '{"spec":{"volumes":[{"name":"c","secret":{"secretName":"gate"}}],"containers":[{"name":"gate","image":"nginx","volumeMounts":[{"name":"c","mountPath":"/etc/nginx/conf.d"}]}]}}';

beforeAll(async () => {
  await driver.session([
    'ssh controlplane',
    'sudo -i',
    `openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -days 9 -subj /CN=gate; echo '${site}' > default.conf; echo hi > f.txt`,
    'kubectl create secret generic gate --from-file=tls.key --from-file=tls.crt --from-file=default.conf',
    `kubectl run gate --image=nginx --overrides='${overrides}'; kubectl run bin --image=kennethreitz/httpbin; sleep 60`,
    'for p in gate bin; do echo "$(kubectl get pod $p -o jsonpath={.status.podIP}) $p" >> /etc/hosts; done',
  ]);
});

const alert = 'curl: (35) OpenSSL/3.0.13: error:0A00042E:SSL routines::tlsv1 alert protocol version\n';
const tryHelp = "curl: try 'curl --help' or 'curl --manual' for more information\n";

it.each([
  ['curl -k --tlsv1.3 https://gate', 'TLSv1.3', 0],
  ['curl -k --tlsv1.2 https://gate', 'TLSv1.3', 0],
  ['curl -k --tls-max 1.2 https://gate', alert, 35],
  ['curl -k https://gate:8443', 'TLSv1.2', 0],
  ['curl -k --tlsv1.3 https://gate:8443', alert, 35],
  ['curl -k --tls-max 1.2 https://gate:9443', 'TLSv1.2', 0],
  ['curl -k --tls-max 1.1 https://gate:9443', alert, 35],
  [
    'curl -k --tlsv1.3 --tls-max 1.2 https://gate',
    'curl: (35) CURL_SSLVERSION_MAX incompatible with CURL_SSLVERSION\n',
    35,
  ],
  [
    'curl -skv --tls-max 1.2 https://gate:9443 2>&1 | grep "SSL connection"',
    '* SSL connection using TLSv1.2 / ECDHE-RSA-AES256-GCM-SHA384\n',
    0,
  ],
  [
    'openssl s_client -connect gate:443 -tls1_2 </dev/null 2>&1 | grep -o "tlsv1 alert protocol version"',
    'tlsv1 alert protocol version\n',
    0,
  ],
  ['curl --tls-max 9 gate', `curl: option --tls-max: is badly used here\n${tryHelp}`, 2],
  ['curl -m x gate', `curl: option -m: expected a proper numerical parameter\n${tryHelp}`, 2],
  ['curl --http1.0 gate', 'HTTP/1.0 / ', 0],
  ['curl -s -L -D - -o /dev/null gate/login | grep ^HTTP', 'HTTP/1.1 302 Found\r\nHTTP/1.1 200 OK\r\n', 0],
  ['curl -L --max-redirs 2 gate/loop', 'curl: (47) Maximum (2) redirects followed\n', 47],
  ['curl -b a=1 gate', 'HTTP/1.1 / a=1', 0],
  ['curl -s -c jar -o /dev/null gate/login; curl -b jar gate', 'HTTP/1.1 / id=7', 0],
  ["curl -G -d a=1 -d b=2 'gate/?x=0'", 'HTTP/1.1 /?x=0&a=1&b=2 ', 0],
  ["curl -G --data-urlencode 'q=a b&c' gate", 'HTTP/1.1 /?q=a+b%26c ', 0],
  ['curl -s --data-urlencode n@f.txt -d x=1 bin/post | jq -r .data', 'n=hi%0A&x=1\n', 0],
  [
    "curl -s -F a=b -F f=@f.txt bin/post | jq -r .data | tr -d '\\r' | grep '^[^-]' | cut -d';' -f2-",
    ' name="a"\nb\n name="f"; filename="f.txt"\nContent-Type: text/plain\nhi\n',
    0,
  ],
  ['curl -s -T f.txt bin/put | jq -M .data', '"hi\\n"\n', 0],
  ["curl -s -e here -H Accept: bin/headers | jq -Mc '.headers | keys'", '["Host","Referer","User-Agent"]\n', 0],
  ['curl --proto =https gate', 'curl: (1) Protocol "http" not supported or disabled in libcurl\n', 1],
  ['curl -k --proto =https --tlsv1.2 https://gate', 'TLSv1.3', 0],
  ['curl --no-progress-meter --create-dirs -o a/b/c gate && cat a/b/c', 'HTTP/1.1 / ', 0],
  [
    'curl --no-progress-meter -o x/y gate',
    'Warning: Failed to open the file x/y: No such file or directory\ncurl: (23) Failure writing output to destination\n',
    23,
  ],
  ['curl --retry 1 gate/busy', 'busyWarning: Problem : HTTP error. Will retry in 1 seconds. 1 retries left.\nbusy', 0],
  ['curl -fsS --retry 2 bin/status/404', 'curl: (22) The requested URL returned error: 404\n', 22],
  [
    'curl -fsS --retry 1 --retry-all-errors bin/status/404',
    'curl: (22) The requested URL returned error: 404\n'.repeat(2),
    22,
  ],
  ['curl -s --fail-with-body gate/busy', 'busy', 22],
  ['curl -m 1 bin/delay/5', 'curl: (28) Operation timed out after 1000 milliseconds with 0 bytes received\n', 28],
  ['curl --connect-to shop.example:80:gate:80 shop.example/x', 'HTTP/1.1 /x ', 0],
  ["curl -sL -o /dev/null -w '%{url_effective} %{num_redirects} %{http_code}' gate/login", 'http://gate/home 1 200', 0],
])('%s', async (line, expected, status) => {
  const screen = await driver.type(line);
  expect([screen.replace(/^.*\n/, ''), driver.terminal.status]).toEqual([expected, status]);
});

it('a Service balances the requests of a loop on a host, unless it has session affinity', async () => {
  await driver.session([
    'kubectl create deployment pair --image=registry.k8s.io/e2e-test-images/agnhost:2.53 --replicas=2 -- /agnhost netexec',
    'kubectl create service nodeport pair --tcp=8080 --node-port=30080; sleep 30',
  ]);
  const countBackends = async (): Promise<string | undefined> =>
    (await driver.type('for i in $(seq 20); do curl -s node01:30080/hostname; echo; done | sort -u | wc -l'))
      .split('\n')
      .at(-2);
  expect(await countBackends()).toBe('2');
  await driver.type(`kubectl patch service pair -p '{"spec":{"sessionAffinity":"ClientIP"}}'; sleep 5`);
  expect(await countBackends()).toBe('1');
});
