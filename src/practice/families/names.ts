// Pools of names for `TaskDraw.name`. The names are short DNS labels, and none contains a hostname, which exams replace.

const words = (text: string): readonly string[] => text.split(' ');

export const namespaceNames = words(
  'atlas aurora basalt canyon cobalt comet delta ember fjord garnet glacier harbor indigo juniper lagoon meadow mesa nebula onyx orbit prairie quartz summit tundra',
);

/** Applications that accept connections. */
export const serverNames = words(
  'accounts archive billing bookings catalog inventory invoices ledger orders payments pricing profiles ratings search shipping tickets',
);

/** Applications that open connections or work in the background. */
export const clientNames = words(
  'auditor checkout collector crawler dashboard exporter frontend importer indexer mailer notifier planner portal reporter storefront uploader',
);

export const teamNames = words('analytics data finance growth mobile platform research security support');

export const userNames = words('amara bruno chen dalia emil farah goran hana ivan jonas kiran lena mateo nadia omar');

/** Names that reveal nothing, for drafts and other candidates. */
export const neutralNames = words('alder birch cedar elm hazel larch maple oak pine rowan spruce willow');

/** Unprivileged ports, none of which is within 20 of another. */
export const containerPorts: readonly number[] = [3000, 4000, 5000, 5678, 7000, 8000, 8080, 8443, 8888, 9000, 9090];
