"""Fits y = 3x + 1 with one process for each GPU, or for each server without one. Start it with torchrun."""

import os

import torch
import torch.distributed as dist

has_gpu = torch.cuda.is_available()
device = torch.device(f"cuda:{os.environ['LOCAL_RANK']}" if has_gpu else "cpu")
if has_gpu:
    torch.cuda.set_device(device)
line = torch.nn.Linear(1, 1, device=device)
# The first optimizer imports modules that would keep a reference to an existing process group, so it comes first.
optimizer = torch.optim.SGD(line.parameters(), lr=0.1)
dist.init_process_group("nccl" if has_gpu else "gloo")

torch.manual_seed(dist.get_rank())  # each process has its own data
inputs = torch.randn(256, 1, device=device)
model = torch.nn.parallel.DistributedDataParallel(line)
for _ in range(50):
    optimizer.zero_grad()
    torch.nn.functional.mse_loss(model(inputs), 3 * inputs + 1).backward()  # averages all processes' gradients
    optimizer.step()

samples = torch.tensor(len(inputs), device=device)
dist.all_reduce(samples)
print(f"y = {line.weight.item():.2f}x + {line.bias.item():.2f}, from {samples.item()} samples")
# Gloo's threads end only with the last reference to the group. One that is still busy at exit aborts the process.
del model
dist.destroy_process_group()
