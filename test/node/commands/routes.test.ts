// Route selection for `ip route get` and traceroute.
import { expect, it } from 'vitest';
import { findBestRoute } from '#linux/shell/tools/network/ip.ts';

const routes = ['default', '10.244.0.0/20', '10.244.1.0/24', '10.244.1.7'].map((to) => ({
  to,
  device: 'eth0',
  source: '10.0.0.1',
  text: to,
}));

it.each([
  ['10.244.15.1', '10.244.0.0/20'],
  ['10.244.16.1', 'default'],
  ['10.244.1.8', '10.244.1.0/24'],
  ['10.244.1.7', '10.244.1.7'],
  ['192.0.2.1', 'default'],
])('routes %s through %s', (address, to) => {
  expect(findBestRoute(routes, address).to).toBe(to);
});
