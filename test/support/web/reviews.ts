import type { Review } from "../../../web/src/ui/review";
import { paymentText } from "../../../web/src/ui/reviewTotal";

/** Returns the text of a review's "You pay" row. */
export const paidIn = (review: Review | undefined): string | undefined =>
  review?.pays && paymentText(review.pays, review.times);
