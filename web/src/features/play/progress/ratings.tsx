import { MIN_OPPONENTS } from "../../../../../protocol/progress/standings";
import { t } from "../../../ui/language";

/** Formats a rating. As in chess, a question mark means that it is provisional. */
export const ratingText = (rating: number, isProvisional: boolean): string => `${rating}${isProvisional ? "?" : ""}`;

/** Explains the question mark below a list of ratings. */
export const ProvisionalNote = () => (
  <p class="muted">
    {t(
      "A rating with a question mark is provisional. It ranks below the others until its player has faced {count} different opponents.",
      { count: MIN_OPPONENTS },
    )}
  </p>
);
