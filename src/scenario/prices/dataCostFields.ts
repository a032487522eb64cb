import { lossRateSchema, moneySchema, positiveDataSizeSchema } from "../../input/document/quantityFieldSchemas.js";

/** The keys that give the size of a cluster's data and the cost of losing it. */
export const dataCostFields = {
  dataSize: positiveDataSizeSchema
    .optional()
    .describe(
      "The size of the data, such as 2TB, which sets the time of a restore and the price of storage and backups. Default: {backup.dataSize} of backups.",
    ),
  dataLossCost: lossRateSchema
    .optional()
    .describe("The cost of data loss, such as $100/min for each minute of lost writes. Optional."),
  dataValue: moneySchema
    .optional()
    .describe(
      "The cost of losing all the data because ransomware or silent corruption leaves no clean copy, such as $2M. Default: dataLossCost for {dataValue.equals} of writes.",
    ),
};
