// Images with network troubleshooting tools.
import type { Image } from './image.ts';

const tools = ['curl', 'dig', 'host', 'ss'];
const unsimulatedTools = `ab bridge calicoctl conntrack drill ethtool fortio fping git grpcurl http iftop iperf iperf3 ipset
  iptables iptables-save ipvsadm mtr nft ngrep nmap nping openssl python3 socat ssh strace tc tcptraceroute termshark
  tracepath tshark vim`;

export const netshoot: Image = {
  repositories: {
    'nicolaka/netshoot': { tags: /^(latest|v0\.\d+)$/, megabytes: 208 },
    'lerndevops/netshoot': { tags: /^latest$/, megabytes: 208 },
  },
  system: 'alpine',
  command: ['bash'],
  bash: true,
  has: [...tools, 'tcpdump', 'jq', 'file', ...unsimulatedTools.split(/\s+/)],
};

export const dnsutils: Image = {
  repositories: {
    'registry.k8s.io/e2e-test-images/jessie-dnsutils': { tags: /^1\.1?\d$/, megabytes: 48 },
    'registry.k8s.io/e2e-test-images/dnsutils': { tags: /^1\.[1-3]$/, megabytes: 48 },
    'tutum/dnsutils': { tags: /^latest$/, megabytes: 68 },
    'infoblox/dnstools': { tags: /^(latest|v[23]|1)$/, megabytes: 6 },
  },
  system: 'alpine',
  command: ['bash'],
  bash: true,
  has: tools,
};
