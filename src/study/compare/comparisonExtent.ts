/**
 * How much of a comparison is computed: what its answer prints, what its charts draw too, or every key of its result. A
 * figure that is shown is the same in all three. Only a result with all keys may be stored or handed to a user.
 */
export type ComparisonExtent = "answer" | "charts" | "all";
