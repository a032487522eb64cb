const INVERSE_GOLDEN_RATIO = 0.6180339887498949;

/** Returns a point of the golden ratio sequence. Its first points are evenly spread over [0, 1), however many are taken. */
export const getGoldenRatioPoint = (index: number): number => (index * INVERSE_GOLDEN_RATIO) % 1;
