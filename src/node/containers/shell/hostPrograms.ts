// The node's own programs, as seen after chroot to its root file system. They run outside the container's simulation.
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { type ShellCommand, syncCommand } from '#linux/shell/index.ts';
import { worldOf } from './tools/common.ts';

/** The programs that a node has in addition to the common tools. */
const names = new Set(
  `apt apt-cache apt-get apt-mark containerd crictl ctr dmesg dpkg dpkg-query etcdctl etcdutl helm hostnamectl iptables
  iptables-save ipvsadm journalctl kubeadm kubectl kubelet last lsb_release lsmod modprobe nerdctl openssl python3
  service swapoff swapon sysctl systemctl timedatectl who`.split(/\s+/),
);

/** The result is recorded, so that a replay of the container's program does not run the command again. */
const runOnHost = syncCommand((call) => {
  const { start, replayLog, clock } = worldOf(call);
  const name = call.name.slice(call.name.lastIndexOf('/') + 1);
  const run = () => start.runOnHost?.({ argv: [name, ...call.args], env: call.env, cwd: call.shell.cwd, at: clock });
  const result = replayLog ? replayLog.recall(run) : run();
  if (!result) {
    call.err.push(
      formatLimitNotice(
        `running the node's ${name} from a container's command`,
        'Start a shell with "kubectl debug -it" and run it there.',
      ),
    );
    return 1;
  }

  call.out.push(result.stdout);
  call.err.push(result.stderr);
  return result.status;
});

export const findHostProgram = (name: string): ShellCommand | undefined => (names.has(name) ? runOnHost : undefined);
