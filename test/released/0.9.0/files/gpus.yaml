title: How many spares does a small training job need?
gpus: 16
