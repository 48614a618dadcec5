import { ensName } from "../../../../../protocol/names";
import { shownName } from "../../../../../protocol/api/shownName";
import { currentSite } from "../../../chain/currentSite";
import { holderOfName, likenessOf } from "./names";
import type { Site } from "../../../chain/site";
import { PlayerPage } from "../../play/pages/PlayerPage";
import { NoSuchPage } from "../../../ui/NoSuchPage";
import { useCachedQuery } from "../../../chain/queries";
import { t } from "../../../ui/language";
import { Empty, Pending, Skeleton, Title } from "../../../ui/parts";

/** Shows the profile page of the player who owns a name. The owner is read from the chain. */
export function NamedPlayerPage({ id }: { readonly id: string }) {
  const name = ensName(id.replace("%40", "@"));
  const site = currentSite.value;
  if (name === undefined) return <NoSuchPage />;
  return site === undefined ? <Skeleton /> : <Found site={site} name={name} />;
}

function Found({ site, name }: { readonly site: Site; readonly name: string }) {
  const query = useCachedQuery(`holder ${name}`, () => Promise.all([holderOfName(site, name), likenessOf(site, name)]));
  if (query.value === undefined) return <Pending of={query} source={site.home.name} />;
  const [holder, likeness] = query.value;
  if (holder !== undefined) {
    return (
      <>
        {likeness && <p class="note">{likeness}</p>}
        <PlayerPage id={holder} />
      </>
    );
  }
  return (
    <>
      <Title text={shownName(name)} back="/" />
      <Empty text={t("This name is available.")}>
        <a class="button primary" href="/market/names">
          {t("Get a name")}
        </a>
      </Empty>
    </>
  );
}
