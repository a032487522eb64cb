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
    .describe(
      "The cost of lost writes, such as $100/min for each minute of them. Default: downtimeCost, for at most 30 days of writes in one incident.",
    ),
  dataValue: moneySchema
    .optional()
    .describe(
      "The cost of losing all the data because no usable copy is left, such as $2M. Default: dataLossCost for {dataValue.equals} of writes, or else downtimeCost for 30 days.",
    ),
};
