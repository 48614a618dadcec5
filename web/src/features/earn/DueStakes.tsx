import type { Position } from "../../chain/position";
import { t } from "../../ui/language";
import { Positions } from "../../account/Positions";

/** The most rows that a list shows outside the Earn page. */
const MAX_ROWS = 20;

interface DueProps {
  readonly rows: readonly Position[];
  readonly now: bigint;
  /** The number of pages of stakes. The revenue is known only for those on the first. */
  readonly pages: number | undefined;
}

/** Lists the first of the stakes and rewards that can be claimed, and links to the others. */
export function DueStakes({ rows, now, pages = 0 }: DueProps) {
  return (
    <>
      <Positions rows={rows.slice(0, MAX_ROWS)} now={now} />
      {(pages > 1 || rows.length > MAX_ROWS) && (
        <p>
          <a href="/earn">{t("See what your other stakes can claim")}</a>
        </p>
      )}
    </>
  );
}
