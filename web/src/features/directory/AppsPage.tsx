import { shownApps } from "../../chain/deployedApps";
import { useCachedQuery } from "../../chain/queries";
import type { DirectoryEntry } from "../../chain/webApps";
import { PathIcon } from "../../ui/Icon";
import { t } from "../../ui/language";
import { Card, Pending, Section, Title } from "../../ui/parts";
import { CORE_ENTRIES } from "./coreEntries";

const GROUPS: Readonly<Record<DirectoryEntry["group"], string>> = {
  play: t("Play and create"),
  money: t("Money"),
  community: t("Community"),
  network: t("Data and proofs"),
};

/** Lists every part of the site, including the optional applications that the network has. */
export function AppsPage() {
  const load = async () => (await Promise.all(shownApps().map(async ({ directory }) => directory?.() ?? []))).flat();
  const query = useCachedQuery("directory", load, { keepsLast: true });
  const entries = [...CORE_ENTRIES, ...(query.value ?? [])];
  return (
    <>
      <Title text={t("All apps")} />
      {query.value === undefined && <Pending of={query} />}
      {(query.value ?? query.failure) &&
        Object.entries(GROUPS).map(([group, title]) => (
          <Section key={group} title={title}>
            <ul class="cards">
              {entries
                .filter((entry) => entry.group === group)
                .map(({ href, name, line, icon }) => (
                  <Card key={href} href={href} picture={<PathIcon path={icon} />} title={name} detail={line} />
                ))}
            </ul>
          </Section>
        ))}
    </>
  );
}
