import { useStanding } from "../../account/standing";
import { t } from "../../ui/language";

/** Links to the tables at which the account has a seat, to return to after closing the tab. */
export function OpenTables() {
  return useStanding().value?.tables.map((table) => (
    <p key={table} class="open-table">
      <strong>{t("You still sit at table {table}.", { table })}</strong>
      <a class="button primary" href={`/table/${table}`}>
        {t("Return")}
      </a>
    </p>
  ));
}
