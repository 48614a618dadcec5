import * as z from "zod";
import {
  attestationPageSchema,
  attestationSchema,
  type IndexedAttestation,
} from "../../../../protocol/apps/eas/easApi";
import { ATTESTATION_KINDS, ATTESTATION_LIMITS, tidyText } from "../../../../protocol/apps/eas/attestations";
import { PAGING, PARAMETER, chainTime, known, paged, route, type Indexer, type Route } from "../../route";

const MAX_WITHHELD = 5;
/**
 * Number of failed fetches after which an attestation no longer counts towards `isSyncing`, because it may never be
 * readable.
 */
const HOPEFUL_TRIES = 4;

/** Returns SQL conditions on the attestation row aliased `it`, evaluated at the time of the last indexed block. */
async function conditionsOf(indexer: Indexer) {
  const now = await chainTime(indexer);
  const inForce = `revoked = 0 and expires_at > ${now}`;
  return {
    certified: `writer in (select issuer from indexer_certificates where expires_at > ${now})`,
    shown: `(kind in ('trace', 'notice') or kind = 'consent' and ${inForce}
      or exists (select 1 from indexer_attestations where refers_to = it.uid and ${inForce}))`,
  };
}

/**
 * Finds the attestations that may be shown publicly and that match a query.
 * @param rest The rest of the SQL statement after `where`.
 */
async function shownWhere(indexer: Indexer, rest: string, parameters: readonly (string | number)[]) {
  const { certified, shown } = await conditionsOf(indexer);
  const rows = await indexer.store.query<Record<"key" | "body" | "revoked" | "certified", string>>(
    `select key, body, revoked, ${certified} as certified from indexer_attestations it where ${shown} and ${rest}`,
    parameters,
  );
  return rows.map((row) => {
    const changing = { revoked: Number(row.revoked) || undefined, isCertified: Number(row.certified) === 1 };
    return { key: row.key, attestation: { ...(JSON.parse(row.body) as IndexedAttestation), ...changing } };
  });
}

/** The GET routes for EAS attestations. */
export const EAS_ROUTES: readonly Route[] = [
  route({
    path: "/attestations",
    summary:
      "List EAS attestations: trace steps by the specified writers, notices, and credit and identity " +
      "attestations that have their subject's consent",
    cost: "live",
    input: {
      kind: z
        .enum(ATTESTATION_KINDS, `expected one of ${ATTESTATION_KINDS.join(", ")}`)
        .optional()
        .describe("Defaults to all kinds except consents."),
      lot: z
        .string()
        .max(ATTESTATION_LIMITS.lotBytes)
        .regex(/^[^\0]+$/, "expected a lot's name")
        .transform(tidyText)
        .optional(),
      origin: PARAMETER.address.optional(),
      depth: PARAMETER.whole
        .optional()
        .describe("The position of a step in its trace. Use 1 to find the first step of each trace."),
      writer: PARAMETER.address.optional(),
      subject: PARAMETER.address.optional(),
      document: PARAMETER.hash.optional(),
      refersTo: PARAMETER.hash.optional(),
      writers: z.enum(["all", "certified"], "expected all or certified").default("all"),
      order: z.enum(["newest", "oldest"], "expected newest or oldest").default("newest"),
      ...PAGING,
    },
    output: attestationPageSchema,
    async handler(indexer, { writers, order, before, limit, refersTo, ...columns }) {
      const { certified, shown } = await conditionsOf(indexer);
      const uids = async (rest: string, ...values: readonly (string | number)[]) =>
        (
          await indexer.store.query<{ uid: string }>(`select uid from indexer_attestations it where ${rest}`, values)
        ).map(({ uid }) => uid);
      // Check this first, so that an attestation whose content arrives in the meantime is among the rows.
      const isSyncing = (await uids(`body is null and tries < ${HOPEFUL_TRIES} limit 1`)).length > 0;
      const given = Object.entries({ ...columns, refers_to: refersTo }).filter(([, value]) => value !== undefined);
      const where = [
        ...given.map(([column]) => `${column} = ?`),
        ...(columns.kind === undefined ? ["kind <> 'consent'"] : []),
        ...(writers === "certified" ? [certified] : []),
      ].join(" and ");
      const values = given.map(([, value = ""]) => value);
      const [beyond, start] = order === "newest" ? ["key < ? order by key desc", "~"] : ["key > ? order by key", ""];
      const found = await shownWhere(indexer, `${where} and ${beyond} limit ${limit + 1}`, [
        ...values,
        before ?? start,
      ]);
      const { rows, next } = paged(found, limit, ({ key }) => key);
      const lacking = `${where} and kind <> 'consent' and not ${shown} order by key limit ${MAX_WITHHELD}`;
      const withheld = columns.document === undefined ? undefined : await uids(lacking, ...values);
      return { rows: rows.map(({ attestation }) => attestation), next, isSyncing, withheld };
    },
  }),
  route({
    path: "/attestations/:uid",
    summary: "Get an EAS attestation, if it is visible in the list",
    cost: "live",
    input: { uid: PARAMETER.hash },
    output: attestationSchema,
    handler: async (indexer, { uid }) =>
      known((await shownWhere(indexer, "uid = ?", [uid]))[0], "such attestation").attestation,
  }),
];
