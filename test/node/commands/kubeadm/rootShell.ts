// Opens a root shell on a host of a new kubeadm cluster.
import { initialClusterState } from '../../../practice/labs/learner.ts';
import { TerminalDriver } from '../../../terminalUser.ts';

export const openRootShell = async (host: string): Promise<TerminalDriver> => {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  await user.type(`ssh ${host}`);
  await user.type('sudo -i');
  return user;
};
