# A shop's two SLOs in Sloth format. hasim reads the availability SLO and skips the latency SLO.
version: prometheus/v1
service: shop
slos:
  - name: checkout-availability
    objective: 99.9
    sli:
      events:
        error_query: sum(rate(checkout_requests_total{code=~"5.."}[{{.window}}]))
        total_query: sum(rate(checkout_requests_total[{{.window}}]))
    alerting:
      name: CheckoutErrors
  - name: checkout-under-300ms
    objective: 99.95
    sli:
      events:
        error_query: sum(rate(checkout_seconds_count[{{.window}}])) - sum(rate(checkout_seconds_bucket{le="0.3"}[{{.window}}]))
        total_query: sum(rate(checkout_seconds_count[{{.window}}]))
    alerting:
      name: CheckoutSlow
