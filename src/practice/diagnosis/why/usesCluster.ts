// Selects the command lines whose failure `why` can explain.

/** The letters of kubectl in any order, at the start of a line. */
const misspelledKubectl = /^\s*(?!kubelet)k[ubectl]{4,7}\s/i;

/** Whether `cka-lab why` can explain the line's failure. That of `grep` or `ls` would only hide the one before it. */
export const usesCluster = (line: string): boolean =>
  !/\bcka-lab\b/.test(line) &&
  (misspelledKubectl.test(line) ||
    /(^|[\s;|&('])(kubectl|k|helm|kubeadm|etcdctl|etcdutl|crictl|ssh|curl|wget|nc|nslookup|dig|ping)['\s]/.test(line));

/** An HTTP error has the exit status 0, and so has a removed subcommand, for which the parent prints its help. */
export const mayFailSilently = (line: string): boolean =>
  /\b(curl|wget|etcdctl\b[^;|&]*snapshot\W+(restore|status)|(kubeadm|kubectl)\W+alpha|helm\W+search)\b/.test(line);
