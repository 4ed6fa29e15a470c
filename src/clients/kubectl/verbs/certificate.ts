// kubectl certificate approve and deny: records a decision in the conditions of a CertificateSigningRequest.

import { formatTime } from '#kubernetes/apimachinery/object.ts';
import { isReason } from '#kubernetes/apimachinery/status.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../call.ts';
import { operationPrinter } from '../printers/index.ts';
import { buildResources, fileOptionsOf, hasFiles, type ResourceInfo } from '../resources/index.ts';
import { pathOfInfo } from './write.ts';

interface Decision {
  command: string;
  /** The condition's type. */
  type: 'Approved' | 'Denied';
  opposite: string;
  reason: string;
  message: string;
  done: string;
}

/** The maximum number of attempts if the CSR changes concurrently. */
const maxAttempts = 10;

const hasCondition = (csr: Json, type: string): boolean =>
  (csr.status?.conditions ?? []).some((c: Json) => c.type === type);

function withDecision(call: KubectlCall, csr: Json, { type, reason, message }: Decision): Json {
  const draft = deepCopy(csr);
  const now = formatTime(call.environment.now());
  const others = (draft.status?.conditions ?? []).filter((c: Json) => c.type !== type);
  draft.status = {
    ...draft.status,
    conditions: [...others, { type, status: 'True', reason, message, lastUpdateTime: now, lastTransitionTime: null }],
  };
  return draft;
}

const csrGroupKind = 'CertificateSigningRequest.certificates.k8s.io';

function decide(call: KubectlCall, info: ResourceInfo, decision: Decision): void {
  const { kind, group } = info.mapping;
  const given = group ? `${kind}.${group}` : kind;
  if (given !== csrGroupKind) throw new CommandError(`can only handle ${csrGroupKind} objects, got ${given}`);
  for (let attempt = 1; ; attempt++) {
    const csr = attempt === 1 ? info.object : call.factory.request('GET', pathOfInfo(info));
    if (hasCondition(csr, decision.opposite))
      throw new CommandError(`certificate signing request ${goQuote(info.name)} is already ${decision.opposite}`);
    if (hasCondition(csr, decision.type) && !call.flags.bool('force')) return;
    try {
      call.factory.request('PUT', pathOfInfo(info, 'approval'), { body: withDecision(call, csr, decision) });
      return;
    } catch (error) {
      if (!isReason(error, 'Conflict') || attempt === maxAttempts) throw error;
    }
  }
}

const verb = (decision: Decision): KubectlVerb => ({
  command: decision.command,
  asksFirst: 'server',
  *run(call): Program<number> {
    const files = fileOptionsOf(call);
    if (call.args.length === 0 && !hasFiles(files))
      throw new CommandError('one or more CSRs must be specified as <name> or -f <filename>');
    const names =
      call.args.length > 0 ? { resourceNames: { resource: 'certificatesigningrequest', names: call.args } } : {};
    const printer = operationPrinter(call, decision.done);
    const result = yield* buildResources(call, {
      files,
      ...names,
      namespace: '',
      continueOnError: true,
      flatten: true,
      latest: true,
    });
    yield* result.visit((info) => {
      decide(call, info, decision);
      // Prints the CSR as it was before the update.
      printer.print(info.object, call.environment.stdout);
    });
    return 0;
  },
});

const conditionMessage = (action: string): string =>
  `This CSR was ${action} by kubectl certificate ${action === 'approved' ? 'approve' : 'deny'}.`;

export const certificateVerbs: readonly KubectlVerb[] = [
  verb({
    command: 'certificate approve',
    type: 'Approved',
    opposite: 'Denied',
    reason: 'KubectlApprove',
    message: conditionMessage('approved'),
    done: 'approved',
  }),
  verb({
    command: 'certificate deny',
    type: 'Denied',
    opposite: 'Approved',
    reason: 'KubectlDeny',
    message: conditionMessage('denied'),
    done: 'denied',
  }),
];
