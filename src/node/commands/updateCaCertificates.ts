// update-ca-certificates: adds the certificates in /usr/local/share/ca-certificates to the host's trust store.
import { defineSyncTool, FileError, type ShellCommand, type ShellFileSystem, tryReadFile } from '#linux/shell/index.ts';

/** Holds only local certificates. The simulated public sites are trusted without one. */
export const caBundlePath = '/etc/ssl/certs/ca-certificates.crt';

const listCertificates = (text: string): string[] =>
  text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];

const readCertificatesIn = (files: ShellFileSystem, directory: string): string[] =>
  (files.names(directory) ?? []).flatMap((name) => {
    const path = `${directory}/${name}`;
    if (files.stat(path, false)?.directory) return readCertificatesIn(files, path);
    return name.endsWith('.crt') ? listCertificates(tryReadFile(files, path) ?? '') : [];
  });

export const updateCaCertificates: ShellCommand = defineSyncTool(['f|fresh', 'v|verbose'], ({ shell, out, err }) => {
  const { files } = shell.machine;
  const before = listCertificates(tryReadFile(files, caBundlePath) ?? '');
  const after = readCertificatesIn(files, '/usr/local/share/ca-certificates');
  out.push('Updating certificates in /etc/ssl/certs...\n');
  try {
    files.write(caBundlePath, after.map((pem) => `${pem}\n`).join(''));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    err.push(`/usr/sbin/update-ca-certificates: 101: cannot create ${caBundlePath}.new: ${error.message}\n`);
    return 2;
  }

  const added = after.filter((pem) => !before.includes(pem));
  const removed = before.filter((pem) => !after.includes(pem));
  out.push(
    `${added.length} added, ${removed.length} removed; done.\nRunning hooks in /etc/ca-certificates/update.d...\ndone.\n`,
  );

  return 0;
});
