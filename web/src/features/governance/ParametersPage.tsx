import { useSignal } from "@preact/signals";
import { nameFilter } from "../../../../protocol/api/indexedEvents";
import type { IndexedEvent, Page } from "../../../../protocol/api/indexerApi";
import { ask } from "../../../../sdk/site/server";
import { useCachedQuery } from "../../chain/queries";
import { t } from "../../ui/language";
import { Age, Row, Section, Skeleton } from "../../ui/parts";
import { momentText } from "../../ui/text";
import { actionNamed, sentenceOf, type Action } from "./actions";
import { governanceOf } from "./governor";
import { PARAMETERS, type Parameter } from "./parameters";
import { GovernFrame, useGoverned, type SiteProps } from "./parts";

type Props = SiteProps & { readonly parameter: Parameter };

const All = ({ site }: SiteProps) =>
  PARAMETERS.map((parameter) => <Card key={parameter.action} site={site} parameter={parameter} />);

export const ParametersPage = () => <GovernFrame title={t("Governance")} Content={All} />;

function Card({ site, parameter }: Props) {
  const { contract, fragment, name: action } = actionNamed(parameter.action) as Action;
  const isOpen = useSignal(false);
  const read = () =>
    Promise.all([
      parameter.read(site),
      governanceOf(site).canCall({ to: site.addressOf(contract), data: fragment.selector }),
    ]);
  const query = useGoverned(site, `parameter ${action}`, read);
  const [values, canPropose] = query.value ?? [];
  return (
    <Section title={parameter.title}>
      <Age of={query} source={site.home.name} />
      {values === undefined ? (
        <Skeleton />
      ) : (
        <p class="muted">
          {!canPropose && `${t("The multisig still controls this, so a proposal cannot change it.")} `}
          {values.bounds}
        </p>
      )}
      <ul class="rows">
        {values?.settings.map(({ name, value, fields }) => (
          <Row key={name + value} title={value} detail={name}>
            {canPropose && fields && (
              <a class="button" href={`/govern/propose?${new URLSearchParams({ action, ...fields })}`}>
                {t("Propose")}
              </a>
            )}
          </Row>
        ))}
      </ul>
      <details
        onToggle={() => {
          isOpen.value = true;
        }}
      >
        <summary>{t("History")}</summary>
        {isOpen.value && <History site={site} parameter={parameter} />}
      </details>
    </Section>
  );
}

function History({ site, parameter }: Props) {
  const action = actionNamed(parameter.action) as Action;
  const path = `/api/events?${nameFilter(parameter.event)}&limit=100`;
  const query = useCachedQuery(path, () => ask<Page<IndexedEvent>>(site.server, path), {
    topics: [site.contracts[action.contract]],
  });
  const rows = query.value?.rows.filter(({ contract }) => contract === action.contract);
  return (
    <>
      <Age of={query} />
      {rows?.length === 0 && <p class="muted">{t("Nothing here yet.")}</p>}
      <ul class="rows">
        {rows?.map(({ key, time, transaction, args }) => (
          <Row
            key={key}
            title={sentenceOf(site, action, Object.values(args))}
            detail={<a href={`/explorer/transactions/${transaction}`}>{momentText(time)}</a>}
          />
        ))}
      </ul>
    </>
  );
}
