import "./attestations.css";
import { useSignal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import type { IndexedAttestation } from "../../../../protocol/apps/eas/easApi";
import { connectedAccount } from "../../account/connectedAccount";
import { SiteFrame } from "../../account/AccountFrame";
import { currentSite } from "../../chain/currentSite";
import type { Site } from "../../chain/site";
import { useKnown } from "../explorer/known";
import { List } from "../explorer/List";
import { Ago, type WithId } from "../explorer/parts";
import type { HashedFile } from "../attachments/hashFile";
import { accountText } from "../../account/knownNames";
import { NoSuchPage } from "../../ui/NoSuchPage";
import { MINUTE_MS, SOON_MS, useCachedQuery } from "../../chain/queries";
import { TextField } from "../../ui/fields";
import { t } from "../../ui/language";
import { Age, Skeleton } from "../../ui/parts";
import { ActionForm } from "../../chain/useAction";
import { FileDrop, dropped } from "./FileDrop";
import { NewAttestation } from "./forms";
import { Byline, Caution, Ended, AttestationLink, Writer } from "./parts";
import { AttestationView } from "./AttestationView";
import { findByFile } from "./attestations";

/**
 * The attestations page. Depending on `id`, it shows the overview (empty), the creation form (`new`), or a single
 * attestation.
 */
export function AttestationsPage({ id }: WithId) {
  const site = currentSite.value;
  if (site === undefined || !/^(|new|0x[0-9a-f]{64})$/.test(id)) return <NoSuchPage />;
  return (
    <div class="attestations">
      {id === "" ? (
        <Overview site={site} />
      ) : id === "new" ? (
        <NewAttestation />
      ) : (
        <AttestationView site={site} uid={id} />
      )}
    </div>
  );
}

/** Returns the lists to show for the URL's query parameters, as a map from API filter to list title. */
function listsOf({ lot, account = "", document = "" }: Readonly<Record<string, string>>): Record<string, string> {
  if (lot) return { [`lot=${encodeURIComponent(lot)}&depth=1&order=oldest`]: t("Lots with this name, oldest first") };
  if (/^0x[0-9a-f]{64}$/.test(document)) {
    return { [`document=${document}&order=oldest`]: t("All attestations for this file") };
  }
  if (!/^0x[0-9a-f]{40}$/.test(account)) {
    return { "kind=trace&depth=1": t("New lots"), "kind=notice": t("Public notices") };
  }
  return {
    [`subject=${account}`]: t("Attestations about {account}, and lots handed to it", { account: accountText(account) }),
    [`writer=${account}`]: t("Attested by {account}", { account: accountText(account) }),
  };
}

function Overview({ site }: { readonly site: Site }) {
  const { query, route } = useLocation();
  const { now } = useKnown();
  const lot = useSignal(query.lot ?? "");
  const own = connectedAccount.value?.address.toLowerCase();
  // Text from uncertified attesters is shown only if the user searches for it or opts in.
  const writers = query.writers ?? (query.lot || query.account || query.document ? "all" : "certified");
  const others = new URLSearchParams({ ...query, writers: writers === "all" ? "certified" : "all" });
  return (
    <SiteFrame title={t("Attestations")}>
      <div class="column">
        <FileDrop />
        <div role="status">{dropped.value && <Matches site={site} file={dropped.value} />}</div>
        <ActionForm
          label={t("Find lot")}
          action={async () => route(`/attestations?lot=${encodeURIComponent(lot.value.trim())}`)}
        >
          <TextField label={t("Lot name")} value={lot} />
        </ActionForm>
      </div>
      <p class="row">
        <a class="button primary" href="/attestations/new">
          {t("New attestation")}
        </a>
        {own && <a href={`/attestations?account=${own}`}>{t("Your attestations")}</a>}
        <a href={`/attestations?${others}`}>
          {writers === "all" ? t("Show certified attesters only") : t("Show all attesters")}
        </a>
      </p>
      {Object.entries(listsOf(query)).map(([filter, title]) => (
        <List<IndexedAttestation>
          key={filter}
          title={title}
          path={`/attestations?${filter}&writers=${writers === "all" ? "all" : "certified"}`}
          keyOf={({ uid }) => uid}
          columns={{
            [t("Details")]: (attestation) => (
              <>
                <AttestationLink attestation={attestation} /> <Ended attestation={attestation} now={now} />
              </>
            ),
            [t("Attester")]: (attestation) => <Writer {...attestation} />,
            [t("When")]: ({ time }) => <Ago time={time} />,
          }}
        />
      ))}
      <Caution />
    </SiteFrame>
  );
}

function Matches({ site, file: { name, hash } }: { readonly site: Site; readonly file: HashedFile }) {
  const query = useCachedQuery(`records of ${hash}`, () => findByFile(site, hash), {
    topics: ["indexer"],
    everyMs: (found) => (found?.isSyncing ? SOON_MS : MINUTE_MS),
  });
  const found = query.value;
  return (
    <div class="card">
      <Age of={query} />
      {found === undefined ? (
        <Skeleton />
      ) : found.matches.length === 0 ? (
        <p class="problem">
          {t(
            "No attestation was found for {name}. The file must match byte for byte, and a new attestation takes a moment to appear.",
            { name },
          )}
        </p>
      ) : (
        <p>{t("{name} matches these attestations:", { name })}</p>
      )}
      {found?.matches.map(({ attestation, isWithheld }) => (
        <div class="match" key={attestation.uid}>
          {isWithheld ? (
            <a href={`/attestations/${attestation.uid}`}>{t("Attestation hidden until its subject consents")}</a>
          ) : (
            <>
              <AttestationLink attestation={attestation} />
              <Byline attestation={attestation} marks={found.marks} />
            </>
          )}
        </div>
      ))}
      {found?.hasMore && <a href={`/attestations?document=${hash}`}>{t("All attestations for this file")}</a>}
    </div>
  );
}
