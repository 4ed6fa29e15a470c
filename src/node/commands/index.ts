// The table of commands available on hosts, in addition to the shell's standard tools.

import { type ShellCommand, tools } from '#linux/shell/index.ts';
import { groupadd, groupdel } from './accounts/groups.ts';
import { useradd, userdel, usermod } from './accounts/users.ts';
import { helm, kubectl } from './apiClients.ts';
import { setsid } from './backgroundProcesses.ts';
import { containerd } from './containerdProgram.ts';
import { crictl } from './crictl/index.ts';
import { crontab } from './crontab.ts';
import { ctr } from './ctr/index.ts';
import { dmesg } from './dmesg.ts';
import { editor, pager } from './editors.ts';
import { etcdctl, etcdutl } from './etcdClients.ts';
import { hostnamectl } from './hostnamectl.ts';
import { withImageNotice } from './imageNotice.ts';
import { iptables, iptablesSave } from './iptables/index.ts';
import { ipvsadm } from './ipvsadm.ts';
import { journalctl } from './journalctl.ts';
import { lsmod, modprobe, sysctl } from './kernel.ts';
import { kubeadm } from './kubeadm/index.ts';
import { kubelet } from './kubelet.ts';
import { createInteractiveBash, ssh, su, sudo, type TerminalLogins } from './logins.ts';
import { lsbRelease } from './lsbRelease.ts';
import { man } from './man/index.ts';
import { nerdctl } from './nerdctl/index.ts';
import { openssl } from './openssl/index.ts';
import { apt, aptCache, aptGet, aptMark, dpkg, dpkgQuery, gpg } from './packages/index.ts';
import { packagedPrograms } from './packages/programs.ts';
import { reboot, shutdown } from './power.ts';
import { python3 } from './python.ts';
import { scp } from './scp.ts';
import { last, w, who } from './sessions.ts';
import { sshKeygen } from './sshKeygen.ts';
import { mkswap, swapoff, swapon } from './swap.ts';
import { service, systemctl } from './systemctl/index.ts';
import { timedatectl } from './timedatectl.ts';
import { tput } from './tput.ts';
import { updateCaCertificates } from './updateCaCertificates.ts';

export {
  buildLoginEnvironment,
  type CommandEnvironment,
  getUserAccount,
  type HostMachine,
} from './commandEnvironment.ts';
export type { TerminalLogins } from './logins.ts';
export { parseSshArguments } from './sshArguments.ts';
export { startupScript } from './startupFiles.ts';
export { systemctlVerbs } from './systemctl/index.ts';

/** `logins` tracks the login sessions of the terminal where the commands run. */
export const createHostCommands = (logins: TerminalLogins): Readonly<Record<string, ShellCommand>> => ({
  ...packagedPrograms(),
  apt,
  'apt-cache': aptCache,
  'apt-get': aptGet,
  'apt-mark': aptMark,
  bash: createInteractiveBash(logins, tools.bash),
  containerd,
  crictl: withImageNotice(crictl),
  crontab,
  ctr: withImageNotice(ctr),
  dmesg,
  dpkg,
  'dpkg-query': dpkgQuery,
  editor,
  etcdctl,
  etcdutl,
  gpg,
  groupadd,
  groupdel,
  helm,
  hostnamectl,
  iptables,
  'iptables-save': iptablesSave,
  ipvsadm,
  journalctl,
  kubeadm,
  kubectl,
  kubelet,
  last,
  less: pager,
  lsb_release: lsbRelease,
  lsmod,
  man,
  mkswap,
  modprobe,
  more: pager,
  nano: editor,
  nerdctl: withImageNotice(nerdctl),
  openssl,
  pager,
  python3,
  reboot,
  scp,
  service,
  setsid,
  shutdown,
  ssh: ssh(logins),
  'ssh-keygen': sshKeygen,
  su: su(logins),
  sudo: sudo(logins),
  swapoff,
  swapon,
  sysctl,
  systemctl,
  timedatectl,
  tput,
  'update-ca-certificates': updateCaCertificates,
  useradd,
  userdel,
  usermod,
  vi: editor,
  view: editor,
  vim: editor,
  w,
  who,
});
export { runForContainer } from './fromContainer.ts';
export { SimulatedHostMachine } from './hostMachine.ts';
